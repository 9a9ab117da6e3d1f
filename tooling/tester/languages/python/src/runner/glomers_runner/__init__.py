"""Runs an unchanged Python program in virtual time, on the user's own CPython. `main.py` has the idea."""
