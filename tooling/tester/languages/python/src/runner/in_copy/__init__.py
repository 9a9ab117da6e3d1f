"""This folder is added to the `PYTHONPATH` of a process that runs in a copy of the user's folder."""
