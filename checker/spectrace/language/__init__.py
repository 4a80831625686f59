"""The front end: text to Model. This package imports the core; the core and the engines never
import it.

parse → syntax tree (layout, grammar, building; recover if it is broken) → resolve, infer,
statements, flow, network, instances; load puts the Model together.
"""
