"""Behaviours, logs, histories and state graphs as pictures: HTML pages of one file, SVG, Mermaid
and PlantUML.
"""
