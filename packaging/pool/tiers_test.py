#!/usr/bin/env python3
"""No test drops out of CI for want of a tier."""
import unittest

import tiers
from tasks import tasks


class TiersTest(unittest.TestCase):
    def test_every_test_has_one_tier_and_no_tier_is_empty(self) -> None:
        found = {tiers.of(it.name) for it in tasks("other", "", False)}
        self.assertEqual(found, {tiers.GATE, *tiers.SHARDS})

    def test_a_new_class_is_named(self) -> None:
        self.assertRaisesRegex(SystemExit, "agent/NewIT needs one line", tiers.of, "agent/NewIT")


if __name__ == "__main__":
    unittest.main()
