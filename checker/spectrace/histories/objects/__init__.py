"""Linearizability: histories of clients, checked against a sequential object.

Reading   `histories` makes `operations` of the lines from `history_files`, `cells` and `columns`.
          `fields` has the names of fields, the words for outcomes and the synonyms of operations.
Meaning   `clock` reads times; `calls`, `history_values`, `envelopes` and `results` read arguments
          and results, which `json_values` compares. `conventions` translates deletes and locks.
Objects   `spec_calls` and `spec_object` run a spec, from `initial_values`. `store`, `transactions`
          and `replies` are the key-value store.
Search    `linearize`, with the shortcuts `quick_search`, `plain_register` and `queue`.
Report    `account`, `unread` and `caveats` say what the verdict does not cover.
"""
