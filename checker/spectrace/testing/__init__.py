"""Tests real code with a spec: the spec chooses the steps, and a `Driver` takes them in the code."""
