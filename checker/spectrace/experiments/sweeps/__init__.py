"""`spectrace sweep`: many runs of commands over sizes, parameters, faults and seeds, and what they
measure.

file ─ plan ─▶ runs ─ pool ─▶ workers ─▶ store ─▶ table ─▶ text, CSV, JSON, Parquet, plots, a page
"""
