# SPDX-License-Identifier: Apache-2.0
"""The published schemas of our output accept the members of later releases, and our own tests do not."""

import json
import unittest
from pathlib import Path

import jsonschema
import schemas

PUBLISHED = {path.name.partition(".")[0]: json.loads(path.read_text()) for path in schemas.FOLDER.glob("*.json")}
ANSWER = Path(__file__).resolve().parent / "data/released/stored-0a85b150/expected/args-score.json"


class Schemas(unittest.TestCase):
    def test_each_is_a_valid_schema(self):
        for kind, schema in PUBLISHED.items():
            with self.subTest(kind):
                jsonschema.Draft7Validator.check_schema(schema)

    def test_only_the_schema_of_input_refuses_further_members(self):
        refusing = {kind for kind, schema in PUBLISHED.items() if '"additionalProperties": false' in json.dumps(schema)}
        self.assertEqual(refusing, {"tightfitargs"})

    def test_a_later_member_passes_for_users_and_fails_in_our_tests(self):
        self.assertIsNone(schemas.problem(json.loads(ANSWER.read_text())))
        for place in (lambda answer: answer, lambda answer: answer["items"][0]):
            answer = json.loads(ANSWER.read_text())
            place(answer)["ofALaterRelease"] = 1
            jsonschema.validate(answer, PUBLISHED["scorelist"])
            self.assertIn("ofALaterRelease", schemas.problem(answer))
