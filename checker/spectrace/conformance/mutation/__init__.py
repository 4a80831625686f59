"""Mutation testing of a spec and its binding: small changes of an accepted log should be
rejected.
"""
