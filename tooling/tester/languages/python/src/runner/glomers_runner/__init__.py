"""Runs an unmodified Python program in virtual time, on the user's own CPython. Start at `main.py`."""
