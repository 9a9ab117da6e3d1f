"""Rewrites the syntax trees of the user's files, in a process of its own. A node gets only the result.

The inserted code calls hooks in `builtins`, and names none of the user's variables. It has the position of the code
beside it, and is never on the stack while that code runs. So scopes, frames and tracebacks stay as they were.
"""
