"""An interpreter of `.spec` that shares no code with spectrace. README.md says how to read it."""
