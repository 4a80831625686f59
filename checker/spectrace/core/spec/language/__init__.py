"""The front end of the `.spec` language: from text to a Model, the typed spec with open sizes.

The typed core (../typed/) and the engines never import it.

load.py runs the passes in this order:

1. parsing/ and building/ make the syntax tree (syntax/).
2. composition/ adds the modules and the lemma file, and actions/steps.py desugars `steps`.
3. resolve.py and typenames.py fill the symbol tables (names.py).
4. infer.py and rules/ type the expressions, and actions/ the statements.
5. refinement.py, instances.py, network.py and scenarios.py read what needs the whole spec.

format.py and printing/ turn a syntax tree back into text.
"""
