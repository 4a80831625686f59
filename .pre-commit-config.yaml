# `pre-commit install` runs these before each commit, with the tools of `pip install -e '.[dev]'`.
repos:
  - repo: local
    hooks:
      - id: ruff-check
        name: ruff check
        entry: ruff check --fix
        language: system
        types_or: [python, pyi]
      - id: ruff-format
        name: ruff format
        entry: ruff format
        language: system
        types_or: [python, pyi]
      - id: mypy
        name: mypy
        entry: mypy
        language: system
        types: [python]
        pass_filenames: false
      - id: lint-imports
        name: lint-imports
        entry: lint-imports
        language: system
        types: [python]
        pass_filenames: false
      - id: generated-parser
        name: generated parser tables
        entry: python tests/generate_parser.py
        language: system
        files: ^checker/spectrace/core/spec/language/(parsing|building)/
        pass_filenames: false
      - id: generated-docs
        name: generated docs
        entry: python tests/generate_docs.py
        language: system
        files: ^(checker/|impl/|specs/|README.md)
        pass_filenames: false
      - id: generated-grammar
        name: generated syntax highlighting
        entry: python editors/grammar.py
        language: system
        files: ^(checker/spectrace/core/spec/(language|typed/operators)/|editors/grammar.py)
        pass_filenames: false
      - id: generated-kernels
        name: generated kernels
        entry: python tests/generate_kernels.py
        language: system
        files: ^(checker/spectrace/.*/kernels|tests/support)/
        pass_filenames: false
