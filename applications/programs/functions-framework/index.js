import { http } from '@google-cloud/functions-framework';

http('word', (_request, response) => response.send('fine'));
