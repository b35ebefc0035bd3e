/** Breaks each line of a text between words. `width` includes the indent, and a longer word stays whole. */
export function wrap(text: string, indent: string, width: number): readonly string[] {
  return text.split('\n').flatMap((paragraph) => {
    const lines: string[] = [];
    let line = '';
    for (const word of paragraph.split(' ')) {
      if (line !== '' && indent.length + line.length + 1 + word.length > width) {
        lines.push(indent + line);
        line = word;
      } else line = line === '' ? word : `${line} ${word}`;
    }
    return [...lines, indent + line];
  });
}

/** As `wrap`, with a label before the first line and the others indented as far. */
export function wrapAfter(label: string, text: string, width: number): string {
  return label + wrap(text, ' '.repeat(label.length), width).join('\n').slice(label.length);
}
