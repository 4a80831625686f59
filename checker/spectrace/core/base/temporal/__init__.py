"""Temporal formulas over numbered atoms, for every input language.

- formulas.py: the formulas.
- evaluation.py: their value on a lasso. This is the definition, and confirms counterexamples.
- normal_form.py: negation normal form, with simplifications.
- tableau.py: the automaton that the engines run along the state graph.
"""
