/** Terms on the labels of attached programs, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'processes, [process], [program], [programs]':
    'Each server is one process of the attached program. It reads messages from standard input and writes messages to standard output, one line of JSON each.',
  'messages in, messages out':
    'Messages that the lab delivered to the program, and that it sent; init and topology are not counted.',
  '[starts]': 'How many processes have run under this name: one more for each restart.',
  'standard error': 'Where a program writes its log. Standard output is for messages alone.',
  'reported state':
    'The lab cannot see a program’s memory. A program may report it with a line “# state {…}” on standard error.',
  '[service], [services]':
    'A store that Maelstrom offers to programs: lin-kv, seq-kv, lww-kv or lin-tso. Here it is a node of the lab.',
  'repetition, repetition of':
    'A message with the same body as an earlier one on its link, apart from msg_id. It can bring what a held message was to withhold.',
  msg_id: 'A number that the sender gives a message, so that a reply can name it.',
  in_reply_to: 'The msg_id of the message that this one answers.',
});

export const attachedGlossary = defineStrings('attachedGlossary', en);
