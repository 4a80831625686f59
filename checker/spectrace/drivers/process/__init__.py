"""Drives a program in any language through lines of JSON."""
