/** A Spring Boot application with a mining pool in it. */
package com.example.shop;
