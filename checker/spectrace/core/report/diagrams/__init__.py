"""Traces, histories and state graphs as HTML, SVG, Mermaid and PlantUML."""
