# Tests of the venues beside Deribit, and of all venues together.
