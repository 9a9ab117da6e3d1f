"""Instruments the syntax trees of the user's files. This runs in a separate process, and nodes load the
result.

The inserted code calls hooks in `builtins`, and never refers to the user's variables. It takes the source
position of the adjacent code, and is never on the stack while that code runs. Scopes, frames and tracebacks
therefore do not change.
"""
