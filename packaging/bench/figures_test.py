#!/usr/bin/env python3
"""The generated tables of the page on performance."""
import json
import unittest

import figures


class FiguresTest(unittest.TestCase):
    def test_the_page_has_the_recorded_results_and_each_of_them_once(self) -> None:
        results, text = json.loads(figures.DATA.read_text()), figures.PAGE.read_text()

        self.assertEqual(figures.page(text, results), text)
        self.assertEqual(sorted(it[1] for it in figures.MARKED.findall(text)), sorted(results))

    def test_a_new_result_replaces_its_table_and_nothing_else(self) -> None:
        result = {"version": "1", "commands": ["run"], "rows": [["a", "s"], ["C:\\1", "2"]]}

        text = figures.page("Before\n<!-- figures: x -->\n| old |\n<!-- end -->\nAfter", {"x": result})

        self.assertEqual(text, "Before\n<!-- figures: x -->\n\n```\nrun\n```\n\n"
                               "| a | s |\n|---|---|\n| C:\\1 | 2 |\n\nVersion 1.\n\n<!-- end -->\nAfter")

    def test_tables_and_lines_of_benchmarks_become_rows(self) -> None:
        self.assertEqual(figures.rows_in("note: x\n| a | b |\n|---|---|\n| 1 |  |\n| a | b |\n| 2 | 3 |\n"),
                         [["a", "b"], ["1", ""], ["2", "3"]])
        self.assertEqual(figures.rows_in("begun\nlogin: 2 ms: fast\n")[1:], [["login", "2 ms: fast"]])


if __name__ == "__main__":
    unittest.main()
