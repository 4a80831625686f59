"""The front end, from text to Model. The core and the engines never import it.

parse → syntax tree (layout, grammar, building; recover if it is broken) → resolve, infer,
statements, flow, network, instances; load puts the Model together.
"""
