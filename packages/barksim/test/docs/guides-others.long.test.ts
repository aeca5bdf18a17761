import { testPages } from './follow-pages.ts';

testPages('others');
