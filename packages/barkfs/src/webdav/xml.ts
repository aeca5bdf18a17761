/** The XML of WebDAV. The parser neither loads nor expands entities that a document defines. */
import { DOMParser, onErrorStopParsing, type Element } from '@xmldom/xmldom';
import { HttpError } from '../gateway/http-error.ts';

export function parseXml(text: string): Element {
  try {
    return new DOMParser({ onError: onErrorStopParsing }).parseFromString(text, 'text/xml').documentElement!;
  } catch {
    throw new HttpError(400, 'expected well-formed XML');
  }
}

/** Returns WebDAV's elements of this name, at any depth. */
export function elementsIn(parent: Element, name: string): Element[] {
  return Array.from(parent.getElementsByTagNameNS('DAV:', name));
}

export function textIn(parent: Element, name: string): string | undefined {
  return elementsIn(parent, name)[0]?.textContent ?? undefined;
}

export function escapeXml(text: string): string {
  return text.replace(/[<>&"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Returns one of WebDAV's elements. The content is XML. */
export function element(name: string, ...content: readonly string[]): string {
  return content.length === 0 ? `<D:${name}/>` : `<D:${name}>${content.join('')}</D:${name}>`;
}
