"""Linear temporal logic, for checking liveness in both spec languages.

An *atom* is a condition on a state or a step, which is known here only by its number. A *lasso* is
a behaviour that ends in a cycle, the form of every counterexample to liveness.

- formulas.py: the formulas.
- evaluation.py: their value on a lasso. This is the definition, and confirms counterexamples.
- normal_form.py: negation normal form, with simplifications.
- tableau.py: the automaton that the engines run along the state graph.
"""
