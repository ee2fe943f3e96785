#!/usr/bin/env python3
"""The generated tables of the page on performance."""
import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent / "bench"))

import figures  # noqa: E402


class FiguresTest(unittest.TestCase):
    def test_the_page_has_the_recorded_results_and_each_of_them_once(self) -> None:
        results, text = json.loads(figures.DATA.read_text()), figures.PAGE.read_text()

        self.assertEqual(figures.page(text, results), text)
        self.assertEqual(sorted(it[1] for it in figures.MARKED.findall(text)), sorted(results))

    def test_a_new_result_replaces_its_table_and_nothing_else(self) -> None:
        result = {"version": "1", "machine": "a box", "load": 0.1, "rows": [["a", "s"], ["C:\\1", "2"]]}

        text = figures.page("Before\n<!-- figures: x -->\n| old |\n<!-- end -->\nAfter", {"x": result})

        self.assertEqual(text, "Before\n<!-- figures: x -->\n\n| a | s |\n|---|---|\n| C:\\1 | 2 |\n\n"
                               "Measured with 1 on a box, at a load average of 0.1.\n\n<!-- end -->\nAfter")


if __name__ == "__main__":
    unittest.main()
