"""Fault injection: three boxes with real programs and simulated users, for days."""
