#!/usr/bin/env python3
"""What tags make of tests."""
import unittest

import tags
from tags import Tag

SOURCE = """@Tag("web")
@Tag("long-lived")
final class Pages {
  @Test
  void first() {}

  @Tag("every-day")
  @Test
  @Tag("own-jvm")
  void second() {}
}
"""


class TagsTest(unittest.TestCase):
    def test_a_method_has_the_tags_of_its_class_and_not_the_reverse(self) -> None:
        self.assertEqual(tags.of_class(SOURCE), {Tag.LONG_LIVED})
        self.assertEqual(tags.of_separate_methods(SOURCE),
                         {"second": {Tag.LONG_LIVED, Tag.EVERY_DAY, Tag.OWN_JVM}})

    def test_a_misspelt_tag_is_refused(self) -> None:
        self.assertRaisesRegex(ValueError, "every-days", tags.of_class, '@Tag("every-days")')


if __name__ == "__main__":
    unittest.main()
