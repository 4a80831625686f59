"""What only the `.spec` language offers to conformance checking."""
