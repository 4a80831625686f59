"""Proofs by induction for all sizes: an encoding in first-order logic with uninterpreted sorts."""
