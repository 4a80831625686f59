"""The typing rules: functions that take a `TypeChecker` and a syntax node, and return its IR."""
