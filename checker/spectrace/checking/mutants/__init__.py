"""Mutation testing of a spec: which small changes does no property notice?"""
