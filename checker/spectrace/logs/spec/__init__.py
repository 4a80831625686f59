"""The parts of log validation that are specific to spectrace's own language, `.spec`.

../validation/ has the search that works for any language. This package adds what TLA+ lacks: typed
values, processes that can crash, and a built-in network with messages and handlers. Start with
validation.py, which sets up the search, and search.py, which adds messages to it.
"""
