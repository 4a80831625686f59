"""`check` and `test` from request to answer: instances, the sizes that their specs leave out, saved searches."""
