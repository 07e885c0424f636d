"""The parts that the end-to-end tests of several folders share. Their fixtures are in ../conftest.py."""
