"""Linearizability: histories of clients, checked against a sequential object.

A history is a log of calls and replies. It is linearizable if each operation can be placed at one
instant between its call and its reply, such that the *object*, say a register or a queue, gives
those replies when it runs them in that order. Test tools log in many formats, so most of this
package is about reading them. ../api.py ties the stages together for `spectrace linearizable`.

    Reading   `histories` makes `operations` of lines from `history_files`, `cells`, `columns`.
              `fields` has the names of fields, words for outcomes and synonyms of operations.
    Meaning   `clock` reads times; `calls`, `history_values`, `envelopes` and `results` read
              arguments and results, which `json_values` compares. `conventions` translates
              deletes and locks, and `drains` the end of a test of a queue.
    Objects   `spec_calls` and `spec_object` run a spec, from `initial_values`. `store`,
              `transactions` and `replies` are the key-value store.
    Search    `linearize`, with the shortcuts `quick_search`, `plain_register`,
              `distinct_register` and `queue`.
              `growing_set`, `distinct_queue` and `total_queue` need no search; `decided` is their
              result.
    Report    `account`, `unread` and `caveats` say what the verdict does not cover.
"""
