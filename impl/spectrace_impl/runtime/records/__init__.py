"""What a run writes about itself, as NDJSON: the lines (record), the file of one real node
(journal), and several of them merged (merge).
"""
