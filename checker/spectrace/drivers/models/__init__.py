"""Presents a spec of either language to `drive`, which takes its steps in real code.

`drive` needs the same from a `.spec` file and from a TLA+ module: numbered steps, and values that
the code can use, called *plain* values. machine.py defines that interface, `DrivenModel`. spec.py
and tla.py implement it, and the files with "shapes" in their names convert the values.
"""
