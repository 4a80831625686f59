"""`spectrace sweep`: runs commands over ranges of sizes, parameters, faults and seeds, and
tabulates what they measure, such as the number of states for 1 to 6 nodes.

file ─ plan ─▶ runs ─ pool ─▶ workers ─▶ store ─▶ cells ─▶ tables, plots, a page

The file is TOML, and plan.py expands it into *runs*, each one execution of a command such as
`check`. A run yields a *row* with its verdict and its *figures*, the measured numbers. Rows are
stored in SQLite, so an interrupted sweep resumes. kind.py defines these types. The runs that
differ only in their seed form a *cell*. Files such as CSV have the rows themselves.
"""
