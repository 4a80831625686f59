; made from 45a4a7baf6b78334fd615ca9d53c6b5cf30316eb60ece7288a4e938047532a0b
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  %5 = atomicrmw add ptr %0, i64 1 monotonic, align 8
  br label %3
}
define internal fastcc void @1(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  fence release
  %5 = atomicrmw sub ptr %0, i64 1 monotonic, align 8
  %6 = icmp eq i64 %5, 1
  br i1 %6, label %7, label %3
7:
  fence acquire
  br label %3
}
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, ptr %14, i64 %15, ptr %16, i64 %17, ptr %18, i64 %19, ptr writeonly %20, i64 %21, ptr %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = trunc i64 %11 to i32
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %30 = icmp sgt i64 %13, 0
  br i1 %30, label %307, label %294
31:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %32 = icmp eq i64 %8, 0
  %33 = icmp eq i64 %8, 1
  %34 = icmp eq i64 %5, 0
  br label %319
35:
  br i1 %32, label %349, label %337
36:
  %37 = phi i64 [ %297, %295 ], [ %358, %357 ]
  %38 = phi i64 [ %298, %295 ], [ %359, %357 ]
  %39 = phi i64 [ %296, %295 ], [ %362, %357 ]
  %40 = add nsw i64 %37, -1
  %41 = icmp slt i64 %37, 1
  %42 = select i1 %41, i64 %23, i64 0
  %43 = getelementptr i32, ptr %22, i64 %40
  %44 = getelementptr i32, ptr %43, i64 %42
  %45 = load i32, ptr %44, align 4
  %46 = sext i32 %45 to i64
  %47 = select i1 %41, i64 %27, i64 0
  %48 = getelementptr i64, ptr %26, i64 %40
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  br i1 %33, label %52, label %51
51:
  br i1 %32, label %58, label %364
52:
  %53 = phi i64 [ 0, %36 ], [ %374, %364 ]
  %54 = phi i64 [ %46, %36 ], [ %372, %364 ]
  %55 = freeze i64 %54
  %56 = icmp slt i64 %55, -1
  %57 = select i1 %56, i64 %1, i64 0
  br label %58
58:
  %59 = phi i64 [ 0, %51 ], [ %55, %52 ]
  %60 = phi i64 [ 0, %51 ], [ %53, %52 ]
  %61 = phi i64 [ 0, %51 ], [ %57, %52 ]
  %62 = getelementptr i64, ptr %0, i64 %59
  %63 = getelementptr i8, ptr %62, i64 8
  %64 = getelementptr i64, ptr %63, i64 %61
  %65 = load i64, ptr %64, align 8
  %66 = icmp slt i64 %50, %65
  br i1 %66, label %67, label %125
67:
  %68 = getelementptr i32, ptr %6, i64 %60
  %69 = getelementptr i32, ptr %14, i64 %46
  %70 = icmp slt i64 %60, 0
  %71 = select i1 %70, i64 %8, i64 0
  %72 = getelementptr i32, ptr %68, i64 %71
  %73 = icmp slt i32 %45, 0
  %74 = select i1 %73, i64 %15, i64 0
  %75 = getelementptr i32, ptr %69, i64 %74
  br label %76
76:
  %77 = phi i64 [ %122, %121 ], [ %50, %67 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %78 = icmp slt i64 %77, 0
  %79 = select i1 %78, i64 %3, i64 0
  %80 = getelementptr i32, ptr %2, i64 %77
  %81 = getelementptr i32, ptr %80, i64 %79
  %82 = load i32, ptr %81, align 4
  %83 = sext i32 %82 to i64
  %84 = icmp slt i32 %82, 0
  %85 = select i1 %33, i1 true, i1 %84
  br i1 %85, label %86, label %87
86:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %375
87:
  %88 = mul nsw i64 %8, %83
  %89 = select i1 %78, i64 %5, i64 0
  %90 = getelementptr i32, ptr %4, i64 %77
  %91 = getelementptr i32, ptr %90, i64 %89
  %92 = load i32, ptr %91, align 4
  tail call fastcc void @1(ptr null)
  %93 = sext i32 %92 to i64
  %94 = icmp slt i32 %92, 0
  %95 = select i1 %94, i64 %7, i64 0
  %96 = add i64 %95, %93
  %97 = mul i64 %96, %8
  %98 = getelementptr i32, ptr %72, i64 %97
  %99 = load i32, ptr %98, align 4
  tail call fastcc void @1(ptr null)
  %100 = sext i32 %99 to i64
  %101 = add nsw i64 %88, %100
  br label %375
102:
  %103 = getelementptr i32, ptr %9, i64 %376
  %104 = load i32, ptr %103, align 4
  %105 = icmp eq i32 %104, %29
  br i1 %105, label %106, label %121
106:
  %107 = getelementptr i32, ptr %14, i64 %376
  %108 = load i32, ptr %107, align 4
  %109 = icmp eq i32 %108, 0
  br i1 %109, label %110, label %117
110:
  %111 = getelementptr i32, ptr %14, i64 %376
  %112 = icmp sgt i64 %37, 0
  %113 = select i1 %112, i64 0, i64 %27
  %114 = getelementptr i64, ptr %26, i64 %37
  %115 = getelementptr i8, ptr %114, i64 -8
  %116 = getelementptr i64, ptr %115, i64 %113
  store i64 %77, ptr %116, align 8
  br i1 %32, label %390, label %378
117:
  %118 = load i32, ptr %75, align 4
  %119 = icmp slt i32 %108, %118
  br i1 %119, label %120, label %121
120:
  store i32 %108, ptr %75, align 4
  br label %121
121:
  %122 = add nsw i64 %77, 1
  %123 = load i64, ptr %64, align 8
  %124 = icmp slt i64 %122, %123
  br i1 %124, label %76, label %125
125:
  %126 = icmp slt i32 %45, 0
  %127 = select i1 %126, i64 %15, i64 0
  %128 = getelementptr i32, ptr %14, i64 %127
  %129 = getelementptr i32, ptr %128, i64 %46
  %130 = load i32, ptr %129, align 4
  %131 = icmp sgt i64 %37, 0
  %132 = select i1 %131, i64 0, i64 %25
  %133 = getelementptr i32, ptr %24, i64 %40
  %134 = getelementptr i32, ptr %133, i64 %132
  %135 = load i32, ptr %134, align 4
  %136 = icmp eq i32 %130, %135
  br i1 %136, label %143, label %137
137:
  %138 = icmp slt i64 %38, 0
  %139 = select i1 %138, i64 %17, i64 0
  %140 = getelementptr i32, ptr %16, i64 %38
  %141 = getelementptr i32, ptr %140, i64 %139
  store i32 %45, ptr %141, align 4
  %142 = add nsw i64 %38, 1
  br label %295
143:
  %144 = icmp slt i64 %361, 0
  %145 = select i1 %144, i64 %19, i64 0
  %146 = getelementptr i32, ptr %18, i64 %361
  %147 = getelementptr i32, ptr %146, i64 %145
  store i32 %45, ptr %147, align 4
  %148 = add nsw i64 %361, 1
  %149 = icmp eq i64 %38, 0
  br i1 %149, label %193, label %150
150:
  %151 = icmp sgt i64 %38, 0
  %152 = select i1 %151, i64 0, i64 %17
  %153 = getelementptr i32, ptr %16, i64 %38
  %154 = getelementptr i8, ptr %153, i64 -4
  %155 = getelementptr i32, ptr %154, i64 %152
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = icmp slt i32 %156, 0
  %159 = select i1 %158, i64 %15, i64 0
  %160 = getelementptr i32, ptr %14, i64 %159
  %161 = getelementptr i32, ptr %160, i64 %157
  %162 = load i32, ptr %161, align 4
  %163 = icmp sgt i32 %130, %162
  br i1 %163, label %193, label %164
164:
  %165 = phi i64 [ %167, %179 ], [ %38, %150 ]
  %166 = phi i64 [ %177, %179 ], [ %148, %150 ]
  %167 = add nsw i64 %165, -1
  %168 = icmp sgt i64 %165, 0
  %169 = select i1 %168, i64 0, i64 %17
  %170 = getelementptr i32, ptr %16, i64 %167
  %171 = getelementptr i32, ptr %170, i64 %169
  %172 = load i32, ptr %171, align 4
  %173 = icmp slt i64 %166, 0
  %174 = select i1 %173, i64 %19, i64 0
  %175 = getelementptr i32, ptr %18, i64 %166
  %176 = getelementptr i32, ptr %175, i64 %174
  store i32 %172, ptr %176, align 4
  %177 = add nsw i64 %166, 1
  %178 = icmp eq i64 %167, 0
  br i1 %178, label %193, label %179
179:
  %180 = icmp slt i64 %165, 2
  %181 = select i1 %180, i64 %17, i64 0
  %182 = getelementptr i32, ptr %16, i64 %165
  %183 = getelementptr i8, ptr %182, i64 -8
  %184 = getelementptr i32, ptr %183, i64 %181
  %185 = load i32, ptr %184, align 4
  %186 = sext i32 %185 to i64
  %187 = icmp slt i32 %185, 0
  %188 = select i1 %187, i64 %15, i64 0
  %189 = getelementptr i32, ptr %14, i64 %188
  %190 = getelementptr i32, ptr %189, i64 %186
  %191 = load i32, ptr %190, align 4
  %192 = icmp sgt i32 %130, %191
  br i1 %192, label %193, label %164
193:
  %194 = phi i64 [ %38, %150 ], [ 0, %143 ], [ %167, %179 ], [ 0, %164 ]
  %195 = phi i64 [ %148, %150 ], [ %148, %143 ], [ %177, %164 ], [ %177, %179 ]
  %196 = sub i64 %195, %361
  %197 = icmp slt i64 %196, 1
  br i1 %197, label %198, label %201
198:
  %199 = sub nsw i64 %39, %196
  %200 = add nsw i64 %363, -1
  br label %279
201:
  %202 = trunc i64 %363 to i32
  br label %409
203:
  %204 = sub nsw i64 %39, %196
  %205 = add nsw i64 %363, -1
  %206 = icmp eq i64 %196, 1
  br i1 %206, label %207, label %279
207:
  br i1 %34, label %288, label %208
208:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %32, label %244, label %226
209:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %274
210:
  %211 = mul nsw i64 %8, %271
  %212 = select i1 %266, i64 %5, i64 0
  %213 = getelementptr i32, ptr %4, i64 %263
  %214 = getelementptr i32, ptr %213, i64 %212
  %215 = load i32, ptr %214, align 4
  tail call fastcc void @1(ptr null)
  %216 = sext i32 %215 to i64
  %217 = icmp slt i32 %215, 0
  %218 = select i1 %217, i64 %7, i64 0
  %219 = add i64 %218, %216
  %220 = mul i64 %219, %8
  %221 = getelementptr i32, ptr %259, i64 %220
  %222 = load i32, ptr %221, align 4
  tail call fastcc void @1(ptr null)
  %223 = sext i32 %222 to i64
  %224 = add nsw i64 %211, %223
  br label %274
225:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %277, label %279, label %288
226:
  %227 = sdiv i64 %46, %8
  %228 = srem i64 %46, %8
  %229 = xor i64 %228, %8
  %230 = icmp slt i64 %229, 0
  %231 = icmp ne i64 %228, 0
  %232 = and i1 %231, %230
  %233 = sext i1 %232 to i64
  %234 = add nsw i64 %227, %233
  %235 = freeze i64 %234
  %236 = select i1 %232, i64 %8, i64 0
  %237 = add i64 %236, %228
  %238 = icmp slt i64 %235, 0
  %239 = select i1 %238, i64 %1, i64 0
  %240 = getelementptr i64, ptr %0, i64 %235
  %241 = getelementptr i64, ptr %240, i64 %239
  %242 = icmp slt i64 %235, -1
  %243 = select i1 %242, i64 %1, i64 0
  br label %244
244:
  %245 = phi ptr [ %241, %226 ], [ %0, %208 ]
  %246 = phi ptr [ %240, %226 ], [ %0, %208 ]
  %247 = phi i64 [ %237, %226 ], [ 0, %208 ]
  %248 = phi i64 [ %243, %226 ], [ 0, %208 ]
  %249 = load i64, ptr %245, align 8
  %250 = getelementptr i8, ptr %246, i64 8
  %251 = getelementptr i64, ptr %250, i64 %248
  %252 = load i64, ptr %251, align 8
  tail call fastcc void @1(ptr null)
  %253 = sub i64 %252, %249
  %254 = icmp slt i64 %253, 1
  br i1 %254, label %287, label %255
255:
  %256 = getelementptr i32, ptr %6, i64 %247
  %257 = icmp slt i64 %247, 0
  %258 = select i1 %257, i64 %8, i64 0
  %259 = getelementptr i32, ptr %256, i64 %258
  br label %260
260:
  %261 = phi i1 [ false, %255 ], [ %277, %274 ]
  %262 = phi i64 [ %253, %255 ], [ %264, %274 ]
  %263 = phi i64 [ %249, %255 ], [ %265, %274 ]
  %264 = add nsw i64 %262, -1
  %265 = add i64 %263, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %266 = icmp slt i64 %263, 0
  %267 = select i1 %266, i64 %3, i64 0
  %268 = getelementptr i32, ptr %2, i64 %263
  %269 = getelementptr i32, ptr %268, i64 %267
  %270 = load i32, ptr %269, align 4
  %271 = sext i32 %270 to i64
  %272 = icmp slt i32 %270, 0
  %273 = select i1 %33, i1 true, i1 %272
  br i1 %273, label %209, label %210
274:
  %275 = phi i64 [ %271, %209 ], [ %224, %210 ]
  %276 = icmp eq i64 %275, %46
  %277 = or i1 %261, %276
  %278 = icmp samesign ugt i64 %262, 1
  br i1 %278, label %260, label %225
279:
  %280 = phi i64 [ %200, %198 ], [ %205, %225 ], [ %205, %203 ]
  %281 = phi i64 [ %199, %198 ], [ %204, %225 ], [ %204, %203 ]
  %282 = add nsw i64 %360, 1
  %283 = icmp slt i64 %360, -1
  %284 = select i1 %283, i64 %21, i64 0
  %285 = getelementptr i64, ptr %20, i64 %282
  %286 = getelementptr i64, ptr %285, i64 %284
  store i64 %195, ptr %286, align 8
  br label %288
287:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %288
288:
  %289 = phi i64 [ %280, %279 ], [ %205, %225 ], [ %205, %207 ], [ %205, %287 ]
  %290 = phi i64 [ %281, %279 ], [ %204, %225 ], [ %204, %207 ], [ %204, %287 ]
  %291 = phi i64 [ %282, %279 ], [ %360, %225 ], [ %360, %207 ], [ %360, %287 ]
  %292 = phi i64 [ %195, %279 ], [ %361, %225 ], [ %361, %207 ], [ %361, %287 ]
  %293 = icmp eq i64 %40, 0
  br i1 %293, label %300, label %357
294:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %425
295:
  %296 = phi i64 [ %39, %137 ], [ %407, %390 ]
  %297 = phi i64 [ %40, %137 ], [ %408, %390 ]
  %298 = phi i64 [ %142, %137 ], [ %38, %390 ]
  %299 = icmp eq i64 %297, 0
  br i1 %299, label %300, label %36
300:
  %301 = phi i64 [ %324, %319 ], [ %298, %295 ], [ %194, %288 ]
  %302 = phi i64 [ %323, %319 ], [ %360, %295 ], [ %291, %288 ]
  %303 = phi i64 [ %322, %319 ], [ %361, %295 ], [ %292, %288 ]
  %304 = phi i64 [ %321, %319 ], [ %296, %295 ], [ %290, %288 ]
  %305 = phi i64 [ %320, %319 ], [ %363, %295 ], [ %289, %288 ]
  %306 = icmp eq i64 %329, %13
  br i1 %306, label %425, label %319
307:
  %308 = phi i64 [ %312, %307 ], [ 0, %28 ]
  %309 = shl i64 %308, 2
  %310 = getelementptr i8, ptr %12, i64 %309
  %311 = load i32, ptr %310, align 4
  %312 = add nuw nsw i64 %308, 1
  %313 = sext i32 %311 to i64
  %314 = icmp slt i32 %311, 0
  %315 = select i1 %314, i64 %15, i64 0
  %316 = getelementptr i32, ptr %14, i64 %313
  %317 = getelementptr i32, ptr %316, i64 %315
  store i32 0, ptr %317, align 4
  %318 = icmp eq i64 %312, %13
  br i1 %318, label %31, label %307
319:
  %320 = phi i64 [ %10, %31 ], [ %305, %300 ]
  %321 = phi i64 [ 1, %31 ], [ %304, %300 ]
  %322 = phi i64 [ 0, %31 ], [ %303, %300 ]
  %323 = phi i64 [ 0, %31 ], [ %302, %300 ]
  %324 = phi i64 [ 0, %31 ], [ %301, %300 ]
  %325 = phi i64 [ 0, %31 ], [ %329, %300 ]
  %326 = shl i64 %325, 2
  %327 = getelementptr i8, ptr %12, i64 %326
  %328 = load i32, ptr %327, align 4
  %329 = add nuw nsw i64 %325, 1
  %330 = sext i32 %328 to i64
  %331 = icmp slt i32 %328, 0
  %332 = select i1 %331, i64 %15, i64 0
  %333 = getelementptr i32, ptr %14, i64 %332
  %334 = getelementptr i32, ptr %333, i64 %330
  %335 = load i32, ptr %334, align 4
  %336 = icmp eq i32 %335, 0
  br i1 %336, label %35, label %300
337:
  %338 = sdiv i64 %330, %8
  %339 = srem i64 %330, %8
  %340 = xor i64 %339, %8
  %341 = icmp slt i64 %340, 0
  %342 = icmp ne i64 %339, 0
  %343 = and i1 %342, %341
  %344 = sext i1 %343 to i64
  %345 = add nsw i64 %338, %344
  %346 = freeze i64 %345
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %1, i64 0
  br label %349
349:
  %350 = phi i64 [ 0, %35 ], [ %346, %337 ]
  %351 = phi i64 [ 0, %35 ], [ %348, %337 ]
  %352 = getelementptr i64, ptr %0, i64 %350
  %353 = getelementptr i64, ptr %352, i64 %351
  %354 = load i64, ptr %353, align 8
  store i32 %328, ptr %22, align 4
  %355 = trunc i64 %321 to i32
  store i32 %355, ptr %24, align 4
  store i64 %354, ptr %26, align 8
  store i32 %355, ptr %334, align 4
  %356 = add nsw i64 %321, 1
  br label %357
357:
  %358 = phi i64 [ 1, %349 ], [ %40, %288 ]
  %359 = phi i64 [ %324, %349 ], [ %194, %288 ]
  %360 = phi i64 [ %323, %349 ], [ %291, %288 ]
  %361 = phi i64 [ %322, %349 ], [ %292, %288 ]
  %362 = phi i64 [ %356, %349 ], [ %290, %288 ]
  %363 = phi i64 [ %320, %349 ], [ %289, %288 ]
  br label %36
364:
  %365 = sdiv i64 %46, %8
  %366 = srem i64 %46, %8
  %367 = xor i64 %366, %8
  %368 = icmp slt i64 %367, 0
  %369 = icmp ne i64 %366, 0
  %370 = and i1 %369, %368
  %371 = sext i1 %370 to i64
  %372 = add nsw i64 %365, %371
  %373 = select i1 %370, i64 %8, i64 0
  %374 = add i64 %373, %366
  br label %52
375:
  %376 = phi i64 [ %83, %86 ], [ %101, %87 ]
  %377 = icmp sgt i64 %376, -1
  br i1 %377, label %102, label %121
378:
  %379 = sdiv i64 %376, %8
  %380 = srem i64 %376, %8
  %381 = xor i64 %380, %8
  %382 = icmp slt i64 %381, 0
  %383 = icmp ne i64 %380, 0
  %384 = and i1 %383, %382
  %385 = sext i1 %384 to i64
  %386 = add nsw i64 %379, %385
  %387 = freeze i64 %386
  %388 = icmp slt i64 %387, 0
  %389 = select i1 %388, i64 %1, i64 0
  br label %390
390:
  %391 = phi i64 [ 0, %110 ], [ %387, %378 ]
  %392 = phi i64 [ 0, %110 ], [ %389, %378 ]
  %393 = getelementptr i64, ptr %0, i64 %391
  %394 = getelementptr i64, ptr %393, i64 %392
  %395 = load i64, ptr %394, align 8
  %396 = icmp slt i64 %37, 0
  %397 = select i1 %396, i64 %23, i64 0
  %398 = getelementptr i32, ptr %22, i64 %37
  %399 = getelementptr i32, ptr %398, i64 %397
  %400 = trunc i64 %376 to i32
  store i32 %400, ptr %399, align 4
  %401 = select i1 %396, i64 %25, i64 0
  %402 = getelementptr i32, ptr %24, i64 %37
  %403 = getelementptr i32, ptr %402, i64 %401
  %404 = trunc i64 %39 to i32
  store i32 %404, ptr %403, align 4
  %405 = select i1 %396, i64 %27, i64 0
  %406 = getelementptr i64, ptr %114, i64 %405
  store i64 %395, ptr %406, align 8
  store i32 %404, ptr %111, align 4
  %407 = add nsw i64 %39, 1
  %408 = add nsw i64 %37, 1
  br label %295
409:
  %410 = phi i64 [ %196, %201 ], [ %412, %409 ]
  %411 = phi i64 [ %361, %201 ], [ %413, %409 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 1
  %414 = icmp slt i64 %411, 0
  %415 = select i1 %414, i64 %19, i64 0
  %416 = getelementptr i32, ptr %18, i64 %411
  %417 = getelementptr i32, ptr %416, i64 %415
  %418 = load i32, ptr %417, align 4
  %419 = sext i32 %418 to i64
  %420 = icmp slt i32 %418, 0
  %421 = select i1 %420, i64 %15, i64 0
  %422 = getelementptr i32, ptr %14, i64 %421
  %423 = getelementptr i32, ptr %422, i64 %419
  store i32 %202, ptr %423, align 4
  %424 = icmp samesign ugt i64 %410, 1
  br i1 %424, label %409, label %203
425:
  %426 = phi i64 [ 0, %294 ], [ %302, %300 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %426
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, ptr readonly %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr readonly %10, i64 %11, ptr readonly %12, i64 %13, ptr readonly %14, i64 %15, ptr readonly %16, i64 %17, ptr readonly %18, i64 %19, i64 %20, ptr readonly %21, i64 %22, i64 %23, ptr readonly %24, i64 %25, ptr readonly %26, i64 %27, i64 %28, i32 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, ptr %42, i64 %43, i64 %44, ptr readonly %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, ptr %51, i64 %52, ptr writeonly %53, i64 %54, ptr %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = alloca i64, align 8
  %60 = alloca i64, align 8
  %61 = alloca i64, align 8
  %62 = alloca i64, align 8
  %63 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %64 = load i64, ptr %55, align 8
  %65 = sub i64 %28, %64
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %1240, label %67
67:
  %68 = getelementptr i8, ptr %55, i64 40
  %69 = icmp sgt i64 %39, 1
  %70 = icmp slt i64 %52, 1
  %71 = icmp slt i64 %23, 0
  %72 = select i1 %71, i64 %52, i64 0
  %73 = add i64 %72, %23
  %74 = icmp slt i64 %73, 0
  %75 = icmp slt i64 %73, %52
  %76 = getelementptr i32, ptr %51, i64 %52
  %77 = shl i64 %52, 3
  %78 = getelementptr i8, ptr %51, i64 %77
  %79 = icmp sgt i64 %43, 0
  %80 = getelementptr i8, ptr %37, i64 %23
  %81 = select i1 %71, i64 %39, i64 0
  %82 = getelementptr i8, ptr %80, i64 %81
  %83 = icmp slt i64 %23, 1
  %84 = add i64 %81, %23
  %85 = getelementptr i8, ptr %37, i64 %84
  %86 = icmp eq i64 %20, 0
  %87 = icmp eq i64 %20, 1
  %88 = add nsw i64 %49, -1
  %89 = icmp slt i64 %43, 1
  %90 = getelementptr i8, ptr %55, i64 56
  %91 = getelementptr i8, ptr %4, i64 8
  %92 = getelementptr i8, ptr %5, i64 24
  %93 = add nsw i64 %39, -1
  %94 = getelementptr i8, ptr %5, i64 48
  %95 = getelementptr i8, ptr %5, i64 16
  %96 = getelementptr i8, ptr %5, i64 8
  %97 = getelementptr i8, ptr %5, i64 56
  %98 = getelementptr i8, ptr %5, i64 64
  %99 = getelementptr i8, ptr %5, i64 72
  %100 = icmp ne i64 %35, 0
  %101 = getelementptr i8, ptr %55, i64 64
  %102 = getelementptr i8, ptr %55, i64 48
  %103 = getelementptr i8, ptr %55, i64 32
  br label %1243
104:
  tail call fastcc void @1(ptr null)
  br i1 %1299, label %106, label %1241
105:
  tail call fastcc void @1(ptr null)
  br label %1241
106:
  %107 = load i64, ptr %68, align 8
  %108 = add nsw i64 %107, 1
  store i64 %108, ptr %68, align 8
  br i1 %69, label %109, label %547
109:
  store i64 0, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %70, label %365, label %366
110:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %382
111:
  tail call fastcc void @1(ptr null)
  br i1 %83, label %112, label %395
112:
  %113 = load i32, ptr %1266, align 4
  tail call fastcc void @1(ptr null)
  %114 = sext i32 %113 to i64
  %115 = icmp slt i32 %113, 0
  %116 = select i1 %115, i64 %38, i64 0
  %117 = add i64 %116, %114
  %118 = mul i64 %117, %39
  %119 = getelementptr i8, ptr %85, i64 %118
  store i8 1, ptr %119, align 1
  store i32 %113, ptr %40, align 4
  %120 = icmp sgt i64 %362, 16
  %121 = icmp slt i64 %362, 1
  br label %122
122:
  %123 = phi i64 [ %43, %112 ], [ %317, %316 ]
  %124 = phi i64 [ 0, %112 ], [ %129, %316 ]
  %125 = phi i64 [ 1, %112 ], [ %318, %316 ]
  %126 = getelementptr i32, ptr %40, i64 %124
  %127 = load i32, ptr %126, align 4
  %128 = sext i32 %127 to i64
  %129 = add nuw nsw i64 %124, 1
  br i1 %86, label %430, label %408
130:
  %131 = getelementptr i32, ptr %8, i64 %498
  %132 = load i32, ptr %131, align 4
  %133 = load i32, ptr %445, align 4
  %134 = icmp eq i32 %132, %133
  br i1 %134, label %135, label %356
135:
  %136 = getelementptr i32, ptr %10, i64 %498
  %137 = load i32, ptr %136, align 4
  %138 = load i32, ptr %447, align 4
  %139 = icmp eq i32 %137, %138
  br i1 %139, label %140, label %356
140:
  %141 = select i1 %461, i64 %17, i64 0
  %142 = getelementptr i32, ptr %16, i64 %456
  %143 = getelementptr i32, ptr %142, i64 %141
  %144 = load i32, ptr %143, align 4
  %145 = mul i64 %498, %39
  %146 = getelementptr i8, ptr %37, i64 %145
  %147 = getelementptr i8, ptr %146, i64 %84
  %148 = load i8, ptr %147, align 1
  %149 = icmp eq i8 %148, 0
  br i1 %149, label %150, label %165
150:
  br i1 %83, label %158, label %151
151:
  %152 = sext i32 %144 to i64
  %153 = icmp slt i32 %144, 0
  %154 = select i1 %153, i64 %22, i64 0
  %155 = add i64 %154, %152
  %156 = mul i64 %155, %23
  %157 = getelementptr i32, ptr %21, i64 %156
  br label %500
158:
  store i8 1, ptr %147, align 1
  %159 = icmp slt i64 %453, 0
  %160 = select i1 %159, i64 %41, i64 0
  %161 = getelementptr i32, ptr %40, i64 %453
  %162 = getelementptr i32, ptr %161, i64 %160
  %163 = trunc i64 %498 to i32
  store i32 %163, ptr %162, align 4
  %164 = add nsw i64 %453, 1
  br label %356
165:
  %166 = icmp sgt i64 %454, %36
  br i1 %166, label %167, label %356
167:
  br i1 %83, label %175, label %168
168:
  %169 = sext i32 %144 to i64
  %170 = icmp slt i32 %144, 0
  %171 = select i1 %170, i64 %22, i64 0
  %172 = add i64 %171, %169
  %173 = mul i64 %172, %23
  %174 = getelementptr i32, ptr %21, i64 %173
  br label %513
175:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %120, label %176, label %177
176:
  tail call fastcc void @1(ptr null)
  br label %204
177:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %121, label %178, label %191
178:
  %179 = phi i64 [ 0, %177 ], [ %200, %191 ]
  tail call fastcc void @1(ptr null)
  %180 = mul i64 %179, -7046029254386353131
  %181 = lshr i64 %180, 40
  %182 = and i64 %181, %88
  %183 = mul i64 %182, %50
  %184 = getelementptr i64, ptr %48, i64 %183
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, %108
  br i1 %186, label %187, label %202
187:
  %188 = getelementptr i8, ptr %184, i64 8
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, %179
  store i64 %179, ptr %188, align 8
  tail call fastcc void @1(ptr null)
  br i1 %190, label %356, label %205
191:
  %192 = phi i64 [ %200, %191 ], [ 0, %177 ]
  %193 = phi i64 [ %197, %191 ], [ 0, %177 ]
  %194 = shl i64 %193, 2
  %195 = getelementptr i8, ptr %364, i64 %194
  %196 = load i32, ptr %195, align 4
  %197 = add nuw nsw i64 %193, 1
  %198 = sext i32 %196 to i64
  %199 = shl i64 %192, 4
  %200 = or i64 %199, %198
  %201 = icmp eq i64 %362, %197
  br i1 %201, label %178, label %191
202:
  store i64 %108, ptr %184, align 8
  %203 = getelementptr i8, ptr %184, i64 8
  store i64 %179, ptr %203, align 8
  br label %204
204:
  tail call fastcc void @1(ptr null)
  br label %205
205:
  store i64 0, ptr %63, align 8
  call fastcc void @6(ptr %63, ptr %364, i64 %363, ptr %76, i64 %52, ptr %78, i64 %52)
  %206 = load i64, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %79, label %207, label %313
207:
  %208 = icmp slt i64 %206, 1
  br label %248
209:
  %210 = phi i64 [ %224, %209 ], [ %250, %248 ]
  %211 = icmp slt i64 %210, 0
  %212 = select i1 %211, i64 %43, i64 0
  %213 = add i64 %212, %210
  %214 = mul i64 %213, %44
  %215 = getelementptr i64, ptr %42, i64 %214
  %216 = getelementptr i8, ptr %215, i64 8
  %217 = load i64, ptr %216, align 8
  %218 = icmp slt i64 %217, 0
  %219 = select i1 %218, i64 %43, i64 0
  %220 = add i64 %219, %217
  %221 = mul i64 %220, %44
  %222 = getelementptr i64, ptr %42, i64 %221
  %223 = getelementptr i8, ptr %222, i64 8
  %224 = load i64, ptr %223, align 8
  store i64 %224, ptr %216, align 8
  %225 = icmp slt i64 %224, 0
  %226 = select i1 %225, i64 %43, i64 0
  %227 = add i64 %226, %224
  %228 = mul i64 %227, %44
  %229 = getelementptr i64, ptr %42, i64 %228
  %230 = getelementptr i8, ptr %229, i64 8
  %231 = load i64, ptr %230, align 8
  %232 = icmp eq i64 %231, %224
  br i1 %232, label %233, label %209
233:
  %234 = phi i64 [ %250, %248 ], [ %224, %209 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %208, label %257, label %267
235:
  %236 = tail call i64 @llvm.smin.i64(i64 %311, i64 %234)
  %237 = tail call i64 @llvm.smax.i64(i64 %311, i64 %234)
  %238 = icmp slt i64 %237, 0
  %239 = select i1 %238, i64 %43, i64 0
  %240 = add i64 %239, %237
  %241 = mul i64 %240, %44
  %242 = getelementptr i64, ptr %42, i64 %241
  %243 = getelementptr i8, ptr %242, i64 8
  store i64 %236, ptr %243, align 8
  %244 = add nsw i64 %249, 1
  br label %245
245:
  %246 = phi i64 [ %244, %235 ], [ %249, %310 ]
  %247 = icmp eq i64 %251, %43
  br i1 %247, label %313, label %248
248:
  %249 = phi i64 [ 0, %207 ], [ %246, %245 ]
  %250 = phi i64 [ 0, %207 ], [ %251, %245 ]
  %251 = add nuw nsw i64 %250, 1
  tail call fastcc void @0(ptr null)
  %252 = mul i64 %250, %44
  %253 = getelementptr i64, ptr %42, i64 %252
  %254 = getelementptr i8, ptr %253, i64 8
  %255 = load i64, ptr %254, align 8
  %256 = icmp eq i64 %255, %250
  br i1 %256, label %233, label %209
257:
  %258 = phi i64 [ %250, %233 ], [ %284, %267 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %259 = icmp slt i64 %258, 0
  %260 = select i1 %259, i64 %43, i64 0
  %261 = add i64 %260, %258
  %262 = mul i64 %261, %44
  %263 = getelementptr i64, ptr %42, i64 %262
  %264 = getelementptr i8, ptr %263, i64 8
  %265 = load i64, ptr %264, align 8
  %266 = icmp eq i64 %265, %258
  br i1 %266, label %310, label %286
267:
  %268 = phi i64 [ %284, %267 ], [ %250, %233 ]
  %269 = phi i64 [ %270, %267 ], [ 0, %233 ]
  %270 = add nuw nsw i64 %269, 1
  %271 = getelementptr i32, ptr %78, i64 %269
  %272 = load i32, ptr %271, align 4
  %273 = sext i32 %272 to i64
  %274 = icmp slt i64 %268, 0
  %275 = select i1 %274, i64 %46, i64 0
  %276 = add i64 %275, %268
  %277 = icmp slt i32 %272, 0
  %278 = select i1 %277, i64 %47, i64 0
  %279 = mul i64 %276, %47
  %280 = getelementptr i32, ptr %45, i64 %279
  %281 = getelementptr i32, ptr %280, i64 %278
  %282 = getelementptr i32, ptr %281, i64 %273
  %283 = load i32, ptr %282, align 4
  %284 = sext i32 %283 to i64
  %285 = icmp eq i64 %206, %270
  br i1 %285, label %257, label %267
286:
  %287 = phi i64 [ %301, %286 ], [ %258, %257 ]
  %288 = icmp slt i64 %287, 0
  %289 = select i1 %288, i64 %43, i64 0
  %290 = add i64 %289, %287
  %291 = mul i64 %290, %44
  %292 = getelementptr i64, ptr %42, i64 %291
  %293 = getelementptr i8, ptr %292, i64 8
  %294 = load i64, ptr %293, align 8
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 %43, i64 0
  %297 = add i64 %296, %294
  %298 = mul i64 %297, %44
  %299 = getelementptr i64, ptr %42, i64 %298
  %300 = getelementptr i8, ptr %299, i64 8
  %301 = load i64, ptr %300, align 8
  store i64 %301, ptr %293, align 8
  %302 = icmp slt i64 %301, 0
  %303 = select i1 %302, i64 %43, i64 0
  %304 = add i64 %303, %301
  %305 = mul i64 %304, %44
  %306 = getelementptr i64, ptr %42, i64 %305
  %307 = getelementptr i8, ptr %306, i64 8
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %308, %301
  br i1 %309, label %310, label %286
310:
  %311 = phi i64 [ %258, %257 ], [ %301, %286 ]
  tail call fastcc void @1(ptr null)
  %312 = icmp eq i64 %234, %311
  br i1 %312, label %245, label %235
313:
  %314 = phi i64 [ 0, %205 ], [ %246, %245 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %315 = sub nsw i64 %454, %314
  br label %356
316:
  %317 = phi i64 [ %123, %430 ], [ %357, %356 ]
  %318 = phi i64 [ %125, %430 ], [ %358, %356 ]
  %319 = icmp slt i64 %129, %318
  br i1 %319, label %122, label %320
320:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %89, label %545, label %530
321:
  %322 = phi i64 [ %336, %321 ], [ %538, %537 ]
  %323 = icmp slt i64 %322, 0
  %324 = select i1 %323, i64 %43, i64 0
  %325 = add i64 %324, %322
  %326 = mul i64 %325, %44
  %327 = getelementptr i64, ptr %42, i64 %326
  %328 = getelementptr i8, ptr %327, i64 8
  %329 = load i64, ptr %328, align 8
  %330 = icmp slt i64 %329, 0
  %331 = select i1 %330, i64 %43, i64 0
  %332 = add i64 %331, %329
  %333 = mul i64 %332, %44
  %334 = getelementptr i64, ptr %42, i64 %333
  %335 = getelementptr i8, ptr %334, i64 8
  %336 = load i64, ptr %335, align 8
  store i64 %336, ptr %328, align 8
  %337 = icmp slt i64 %336, 0
  %338 = select i1 %337, i64 %43, i64 0
  %339 = add i64 %338, %336
  %340 = mul i64 %339, %44
  %341 = getelementptr i64, ptr %42, i64 %340
  %342 = getelementptr i8, ptr %341, i64 8
  %343 = load i64, ptr %342, align 8
  %344 = icmp eq i64 %343, %336
  br i1 %344, label %345, label %321
345:
  %346 = phi i64 [ %538, %537 ], [ %336, %321 ]
  tail call fastcc void @1(ptr null)
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %43, i64 0
  %349 = add i64 %348, %346
  %350 = mul i64 %349, %44
  %351 = getelementptr i64, ptr %42, i64 %350
  %352 = getelementptr i8, ptr %351, i64 24
  %353 = load i64, ptr %352, align 8
  %354 = add nsw i64 %353, 1
  store i64 %354, ptr %352, align 8
  %355 = icmp eq i64 %43, %539
  br i1 %355, label %545, label %537
356:
  %357 = phi i64 [ %454, %158 ], [ %454, %130 ], [ %454, %497 ], [ %454, %135 ], [ %454, %187 ], [ %315, %313 ], [ %454, %165 ]
  %358 = phi i64 [ %164, %158 ], [ %453, %130 ], [ %453, %497 ], [ %453, %135 ], [ %453, %187 ], [ %453, %313 ], [ %453, %165 ]
  %359 = icmp sgt i64 %455, 1
  br i1 %359, label %452, label %316
360:
  %361 = phi i64 [ %52, %371 ], [ %370, %369 ]
  %362 = sub i64 %361, %367
  %363 = tail call i64 @llvm.smax.i64(i64 %362, i64 0)
  %364 = getelementptr i32, ptr %51, i64 %367
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %79, label %372, label %110
365:
  br label %366
366:
  %367 = phi i64 [ %52, %365 ], [ 0, %109 ]
  br i1 %74, label %368, label %369
368:
  br label %369
369:
  %370 = phi i64 [ 0, %368 ], [ %73, %366 ]
  br i1 %75, label %360, label %371
371:
  br label %360
372:
  %373 = phi i64 [ %374, %372 ], [ 0, %360 ]
  %374 = add nuw nsw i64 %373, 1
  %375 = mul i64 %373, %44
  %376 = getelementptr i64, ptr %42, i64 %375
  store i64 %108, ptr %376, align 8
  %377 = getelementptr i8, ptr %376, i64 8
  store i64 %373, ptr %377, align 8
  %378 = getelementptr i8, ptr %376, i64 16
  store i64 -1, ptr %378, align 8
  %379 = getelementptr i8, ptr %376, i64 24
  store i64 1, ptr %379, align 8
  %380 = getelementptr i8, ptr %376, i64 40
  %381 = icmp eq i64 %43, %374
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %380, i8 0, i64 16, i1 false)
  br i1 %381, label %110, label %372
382:
  %383 = phi i64 [ %387, %382 ], [ 0, %110 ]
  %384 = shl i64 %383, 2
  %385 = getelementptr i8, ptr %1266, i64 %384
  %386 = load i32, ptr %385, align 4
  %387 = add nuw nsw i64 %383, 1
  %388 = sext i32 %386 to i64
  %389 = icmp slt i32 %386, 0
  %390 = select i1 %389, i64 %38, i64 0
  %391 = add i64 %390, %388
  %392 = mul i64 %391, %39
  %393 = getelementptr i8, ptr %82, i64 %392
  store i8 0, ptr %393, align 1
  %394 = icmp eq i64 %1264, %387
  br i1 %394, label %111, label %382
395:
  %396 = phi i64 [ %397, %395 ], [ 0, %111 ]
  %397 = add nuw nsw i64 %396, 1
  %398 = load i32, ptr %1266, align 4
  %399 = sext i32 %398 to i64
  %400 = icmp slt i32 %398, 0
  %401 = select i1 %400, i64 %38, i64 0
  %402 = add i64 %401, %399
  %403 = mul i64 %402, %39
  %404 = getelementptr i8, ptr %37, i64 %403
  %405 = getelementptr i8, ptr %404, i64 %396
  %406 = trunc i64 %396 to i8
  store i8 %406, ptr %405, align 1
  %407 = icmp eq i64 %23, %397
  br i1 %407, label %112, label %395
408:
  %409 = sdiv i64 %128, %20
  %410 = srem i64 %128, %20
  %411 = xor i64 %410, %20
  %412 = icmp slt i64 %411, 0
  %413 = icmp ne i64 %410, 0
  %414 = and i1 %413, %412
  %415 = sext i1 %414 to i64
  %416 = add nsw i64 %409, %415
  %417 = freeze i64 %416
  %418 = icmp slt i64 %417, 0
  %419 = select i1 %418, i64 %13, i64 0
  %420 = getelementptr i64, ptr %12, i64 %417
  %421 = getelementptr i64, ptr %420, i64 %419
  %422 = icmp sgt i64 %411, -1
  %423 = icmp eq i64 %410, 0
  %424 = or i1 %423, %422
  %425 = zext i1 %424 to i64
  %426 = add nsw i64 %409, %425
  %427 = freeze i64 %426
  %428 = icmp slt i64 %427, 0
  %429 = select i1 %428, i64 %13, i64 0
  br label %430
430:
  %431 = phi i64 [ %427, %408 ], [ 1, %122 ]
  %432 = phi ptr [ %421, %408 ], [ %12, %122 ]
  %433 = phi i64 [ %429, %408 ], [ 0, %122 ]
  %434 = load i64, ptr %432, align 8
  %435 = getelementptr i64, ptr %12, i64 %431
  %436 = getelementptr i64, ptr %435, i64 %433
  %437 = load i64, ptr %436, align 8
  %438 = sub i64 %437, %434
  %439 = icmp slt i64 %438, 1
  br i1 %439, label %316, label %440
440:
  %441 = getelementptr i32, ptr %10, i64 %128
  %442 = getelementptr i32, ptr %8, i64 %128
  %443 = icmp slt i32 %127, 0
  %444 = select i1 %443, i64 %9, i64 0
  %445 = getelementptr i32, ptr %442, i64 %444
  %446 = select i1 %443, i64 %11, i64 0
  %447 = getelementptr i32, ptr %441, i64 %446
  %448 = select i1 %443, i64 %38, i64 0
  %449 = add i64 %448, %128
  %450 = mul i64 %449, %39
  %451 = getelementptr i8, ptr %37, i64 %450
  br label %452
452:
  %453 = phi i64 [ %125, %440 ], [ %358, %356 ]
  %454 = phi i64 [ %123, %440 ], [ %357, %356 ]
  %455 = phi i64 [ %438, %440 ], [ %457, %356 ]
  %456 = phi i64 [ %434, %440 ], [ %458, %356 ]
  %457 = add nsw i64 %455, -1
  %458 = add i64 %456, 1
  br i1 %86, label %459, label %489
459:
  %460 = phi i64 [ %496, %489 ], [ 0, %452 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %461 = icmp slt i64 %456, 0
  %462 = select i1 %461, i64 %15, i64 0
  %463 = getelementptr i32, ptr %14, i64 %456
  %464 = getelementptr i32, ptr %463, i64 %462
  %465 = load i32, ptr %464, align 4
  %466 = sext i32 %465 to i64
  %467 = icmp slt i32 %465, 0
  %468 = select i1 %87, i1 true, i1 %467
  br i1 %468, label %469, label %470
469:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %497
470:
  %471 = mul nsw i64 %20, %466
  %472 = select i1 %461, i64 %17, i64 0
  %473 = getelementptr i32, ptr %16, i64 %456
  %474 = getelementptr i32, ptr %473, i64 %472
  %475 = load i32, ptr %474, align 4
  tail call fastcc void @1(ptr null)
  %476 = sext i32 %475 to i64
  %477 = icmp slt i32 %475, 0
  %478 = select i1 %477, i64 %19, i64 0
  %479 = add i64 %478, %476
  %480 = icmp slt i64 %460, 0
  %481 = select i1 %480, i64 %20, i64 0
  %482 = mul i64 %479, %20
  %483 = getelementptr i32, ptr %18, i64 %482
  %484 = getelementptr i32, ptr %483, i64 %460
  %485 = getelementptr i32, ptr %484, i64 %481
  %486 = load i32, ptr %485, align 4
  tail call fastcc void @1(ptr null)
  %487 = sext i32 %486 to i64
  %488 = add nsw i64 %471, %487
  br label %497
489:
  %490 = srem i64 %128, %20
  %491 = xor i64 %490, %20
  %492 = icmp slt i64 %491, 0
  %493 = icmp ne i64 %490, 0
  %494 = and i1 %493, %492
  %495 = select i1 %494, i64 %20, i64 0
  %496 = add i64 %495, %490
  br label %459
497:
  %498 = phi i64 [ %466, %469 ], [ %488, %470 ]
  %499 = icmp slt i64 %498, 0
  br i1 %499, label %356, label %130
500:
  %501 = phi i64 [ 0, %151 ], [ %502, %500 ]
  %502 = add nuw nsw i64 %501, 1
  %503 = getelementptr i8, ptr %451, i64 %501
  %504 = load i8, ptr %503, align 1
  %505 = getelementptr i32, ptr %157, i64 %501
  %506 = load i32, ptr %505, align 4
  %507 = sext i32 %506 to i64
  %508 = icmp slt i32 %506, 0
  %509 = select i1 %508, i64 %39, i64 0
  %510 = getelementptr i8, ptr %146, i64 %509
  %511 = getelementptr i8, ptr %510, i64 %507
  store i8 %504, ptr %511, align 1
  %512 = icmp eq i64 %23, %502
  br i1 %512, label %158, label %500
513:
  %514 = phi i64 [ 0, %168 ], [ %515, %513 ]
  %515 = add nuw nsw i64 %514, 1
  %516 = getelementptr i32, ptr %174, i64 %514
  %517 = load i32, ptr %516, align 4
  %518 = sext i32 %517 to i64
  %519 = icmp slt i32 %517, 0
  %520 = select i1 %519, i64 %39, i64 0
  %521 = getelementptr i8, ptr %146, i64 %520
  %522 = getelementptr i8, ptr %521, i64 %518
  %523 = load i8, ptr %522, align 1
  %524 = getelementptr i8, ptr %451, i64 %514
  %525 = load i8, ptr %524, align 1
  %526 = zext i8 %525 to i64
  %527 = getelementptr i32, ptr %364, i64 %526
  %528 = zext i8 %523 to i32
  store i32 %528, ptr %527, align 4
  %529 = icmp eq i64 %23, %515
  br i1 %529, label %175, label %513
530:
  %531 = phi i64 [ %532, %530 ], [ 0, %320 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = mul i64 %531, %44
  %534 = getelementptr i64, ptr %42, i64 %533
  %535 = getelementptr i8, ptr %534, i64 24
  store i64 0, ptr %535, align 8
  %536 = icmp eq i64 %43, %532
  br i1 %536, label %537, label %530
537:
  %538 = phi i64 [ %539, %345 ], [ 0, %530 ]
  %539 = add nuw nsw i64 %538, 1
  tail call fastcc void @0(ptr null)
  %540 = mul i64 %538, %44
  %541 = getelementptr i64, ptr %42, i64 %540
  %542 = getelementptr i8, ptr %541, i64 8
  %543 = load i64, ptr %542, align 8
  %544 = icmp eq i64 %543, %538
  br i1 %544, label %345, label %321
545:
  tail call fastcc void @1(ptr null)
  %546 = load i64, ptr %68, align 8
  br label %547
547:
  %548 = phi i64 [ %546, %545 ], [ %108, %106 ]
  store i64 0, ptr %60, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %549 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %90, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %550 = icmp sgt i64 %549, 3
  %551 = and i64 %549, 2
  %552 = icmp eq i64 %551, 0
  %553 = and i64 %549, 1
  %554 = icmp eq i64 %553, 0
  %555 = tail call i64 @llvm.usub.sat.i64(i64 %549, i64 12)
  %556 = icmp sgt i64 %555, 0
  %557 = shl nsw i64 %555, 3
  %558 = sub nsw i64 %549, %555
  %559 = add nsw i64 %558, -4
  %560 = shl i64 %559, 2
  %561 = and i64 %560, -8
  %562 = shl i64 %559, 3
  br label %563
563:
  %564 = phi i64 [ 0, %547 ], [ %569, %843 ]
  %565 = phi i64 [ 0, %547 ], [ %844, %843 ]
  %566 = phi i64 [ 0, %547 ], [ %608, %843 ]
  %567 = icmp eq i64 %564, %1265
  br i1 %567, label %956, label %568
568:
  %569 = add nuw i64 %564, 1
  %570 = getelementptr i32, ptr %1266, i64 %564
  %571 = load i32, ptr %570, align 4
  %572 = sext i32 %571 to i64
  br i1 %86, label %851, label %856
573:
  %574 = phi i64 [ %575, %573 ], [ 0, %851 ]
  %575 = add nuw nsw i64 %574, 1
  %576 = getelementptr i64, ptr %4, i64 %574
  %577 = getelementptr i8, ptr %576, i64 16
  %578 = load i64, ptr %577, align 8
  %579 = icmp slt i64 %852, %578
  br i1 %579, label %580, label %573
580:
  %581 = phi i64 [ 0, %851 ], [ %575, %573 ]
  %582 = mul i64 %581, %3
  %583 = getelementptr i64, ptr %2, i64 %582
  tail call fastcc void @0(ptr null)
  %584 = getelementptr i8, ptr %583, i64 360
  %585 = load i64, ptr %584, align 8
  %586 = inttoptr i64 %585 to ptr
  %587 = load i64, ptr %586, align 8
  %588 = icmp eq i64 %587, 0
  tail call fastcc void @1(ptr null)
  br i1 %588, label %590, label %589
589:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %954
590:
  %591 = getelementptr i64, ptr %4, i64 %581
  %592 = load i64, ptr %591, align 8
  %593 = sub nsw i64 %852, %592
  store i64 0, ptr %60, align 8
  call fastcc void @3(ptr %60, ptr readonly %583, ptr readonly %5, i64 %593)
  %594 = load i64, ptr %60, align 8
  tail call fastcc void @1(ptr null)
  %595 = load i64, ptr %92, align 8
  %596 = icmp sgt i64 %594, %595
  br i1 %596, label %597, label %599
597:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %598 = getelementptr i8, ptr %55, i64 24
  store i64 %594, ptr %598, align 8
  br label %954
599:
  br i1 %69, label %600, label %607
600:
  %601 = icmp slt i32 %571, 0
  %602 = select i1 %601, i64 %38, i64 0
  %603 = add i64 %602, %572
  %604 = mul i64 %603, %39
  %605 = getelementptr i8, ptr %37, i64 %604
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %61, align 8
  call fastcc void @5(ptr %61, ptr readonly %605, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %606 = load i64, ptr %61, align 8
  tail call fastcc void @1(ptr null)
  br label %607
607:
  %608 = phi i64 [ %606, %600 ], [ %566, %599 ]
  %609 = load i64, ptr %94, align 8
  %610 = shl nsw i64 %609, 3
  %611 = icmp eq i64 %609, 0
  br i1 %611, label %1301, label %867
612:
  br i1 %556, label %613, label %646
613:
  %614 = phi i64 [ %644, %613 ], [ 0, %612 ]
  %615 = phi i64 [ %643, %613 ], [ 0, %612 ]
  %616 = shl nsw i64 %614, 3
  %617 = add nsw i64 %616, %897
  %618 = add nsw i64 %616, %900
  %619 = inttoptr i64 %617 to ptr
  %620 = load <4 x i64>, ptr %619, align 8
  %621 = add i64 %617, 32
  %622 = inttoptr i64 %621 to ptr
  %623 = load <4 x i64>, ptr %622, align 8
  %624 = add i64 %617, 64
  %625 = inttoptr i64 %624 to ptr
  %626 = load <4 x i64>, ptr %625, align 8
  %627 = inttoptr i64 %618 to ptr
  %628 = load <4 x i64>, ptr %627, align 8
  %629 = add i64 %618, 32
  %630 = inttoptr i64 %629 to ptr
  %631 = load <4 x i64>, ptr %630, align 8
  %632 = add i64 %618, 64
  %633 = inttoptr i64 %632 to ptr
  %634 = load <4 x i64>, ptr %633, align 8
  %635 = icmp ne <4 x i64> %620, %628
  %636 = icmp ne <4 x i64> %623, %631
  %637 = or <4 x i1> %635, %636
  %638 = icmp ne <4 x i64> %626, %634
  %639 = or <4 x i1> %637, %638
  %640 = bitcast <4 x i1> %639 to i4
  %641 = icmp ne i4 %640, 0
  %642 = zext i1 %641 to i64
  %643 = or i64 %615, %642
  %644 = add nuw nsw i64 %614, 12
  %645 = icmp slt i64 %644, %555
  br i1 %645, label %613, label %646
646:
  %647 = phi i64 [ 0, %612 ], [ %643, %613 ]
  %648 = add nsw i64 %897, %557
  %649 = add nsw i64 %900, %557
  %650 = inttoptr i64 %648 to ptr
  %651 = load <4 x i64>, ptr %650, align 8
  %652 = add i64 %648, %561
  %653 = inttoptr i64 %652 to ptr
  %654 = load <4 x i64>, ptr %653, align 8
  %655 = add i64 %648, %562
  %656 = inttoptr i64 %655 to ptr
  %657 = load <4 x i64>, ptr %656, align 8
  %658 = inttoptr i64 %649 to ptr
  %659 = load <4 x i64>, ptr %658, align 8
  %660 = add i64 %649, %561
  %661 = inttoptr i64 %660 to ptr
  %662 = load <4 x i64>, ptr %661, align 8
  %663 = add i64 %649, %562
  %664 = inttoptr i64 %663 to ptr
  %665 = load <4 x i64>, ptr %664, align 8
  %666 = icmp ne <4 x i64> %651, %659
  %667 = icmp ne <4 x i64> %654, %662
  %668 = or <4 x i1> %666, %667
  %669 = icmp ne <4 x i64> %657, %665
  %670 = or <4 x i1> %668, %669
  %671 = bitcast <4 x i1> %670 to i4
  %672 = icmp ne i4 %671, 0
  %673 = zext i1 %672 to i64
  %674 = or i64 %647, %673
  br label %901
675:
  br i1 %552, label %684, label %676
676:
  %677 = inttoptr i64 %897 to ptr
  %678 = load <2 x i64>, ptr %677, align 8
  %679 = inttoptr i64 %900 to ptr
  %680 = load <2 x i64>, ptr %679, align 8
  %681 = icmp ne <2 x i64> %678, %680
  %682 = bitcast <2 x i1> %681 to i2
  %683 = zext i2 %682 to i64
  br label %684
684:
  %685 = phi i64 [ 16, %676 ], [ 0, %675 ]
  %686 = phi i64 [ %683, %676 ], [ 0, %675 ]
  br i1 %554, label %901, label %687
687:
  %688 = add i64 %685, %897
  %689 = inttoptr i64 %688 to ptr
  %690 = load i64, ptr %689, align 8
  %691 = add i64 %685, %900
  %692 = inttoptr i64 %691 to ptr
  %693 = load i64, ptr %692, align 8
  %694 = icmp ne i64 %690, %693
  %695 = zext i1 %694 to i64
  %696 = or i64 %686, %695
  br label %901
697:
  %698 = add nsw i64 %895, 1
  %699 = load i64, ptr %97, align 8
  %700 = shl i64 %699, 3
  %701 = add i64 %700, %897
  %702 = inttoptr i64 %701 to ptr
  %703 = load i64, ptr %702, align 8
  %704 = icmp eq i64 %703, 0
  br i1 %704, label %848, label %705
705:
  %706 = load i64, ptr %98, align 8
  %707 = shl nsw i64 %706, 3
  %708 = add nsw i64 %707, %897
  %709 = load i64, ptr %99, align 8
  store i64 0, ptr %62, align 8
  call fastcc void @4(ptr %62, i64 %708, i64 %709, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %710 = load i64, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %885, label %904, label %913
711:
  store i64 %548, ptr %910, align 8
  %712 = getelementptr i8, ptr %910, i64 8
  store i64 %905, ptr %712, align 8
  %713 = getelementptr i8, ptr %910, i64 16
  store i64 -1, ptr %713, align 8
  %714 = getelementptr i8, ptr %910, i64 24
  store i64 1, ptr %714, align 8
  %715 = getelementptr i8, ptr %910, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %715, i8 0, i64 16, i1 false)
  tail call fastcc void @0(ptr null)
  br label %744
716:
  %717 = getelementptr i8, ptr %910, i64 8
  %718 = load i64, ptr %717, align 8
  %719 = icmp eq i64 %718, %905
  tail call fastcc void @0(ptr null)
  br i1 %719, label %744, label %720
720:
  %721 = phi i64 [ %735, %720 ], [ %905, %716 ]
  %722 = icmp slt i64 %721, 0
  %723 = select i1 %722, i64 %43, i64 0
  %724 = add i64 %723, %721
  %725 = mul i64 %724, %44
  %726 = getelementptr i64, ptr %42, i64 %725
  %727 = getelementptr i8, ptr %726, i64 8
  %728 = load i64, ptr %727, align 8
  %729 = icmp slt i64 %728, 0
  %730 = select i1 %729, i64 %43, i64 0
  %731 = add i64 %730, %728
  %732 = mul i64 %731, %44
  %733 = getelementptr i64, ptr %42, i64 %732
  %734 = getelementptr i8, ptr %733, i64 8
  %735 = load i64, ptr %734, align 8
  store i64 %735, ptr %727, align 8
  %736 = icmp slt i64 %735, 0
  %737 = select i1 %736, i64 %43, i64 0
  %738 = add i64 %737, %735
  %739 = mul i64 %738, %44
  %740 = getelementptr i64, ptr %42, i64 %739
  %741 = getelementptr i8, ptr %740, i64 8
  %742 = load i64, ptr %741, align 8
  %743 = icmp eq i64 %742, %735
  br i1 %743, label %744, label %720
744:
  %745 = phi i64 [ %909, %711 ], [ %909, %716 ], [ %739, %720 ]
  %746 = phi i64 [ %905, %711 ], [ %905, %716 ], [ %735, %720 ]
  tail call fastcc void @1(ptr null)
  %747 = getelementptr i64, ptr %42, i64 %745
  %748 = getelementptr i8, ptr %747, i64 48
  %749 = load i64, ptr %748, align 8
  %750 = icmp eq i64 %749, 0
  br i1 %750, label %751, label %848
751:
  %752 = icmp eq i64 %703, 1
  %753 = getelementptr i8, ptr %747, i64 40
  %754 = load i64, ptr %753, align 8
  br i1 %752, label %755, label %760
755:
  %756 = getelementptr i8, ptr %747, i64 24
  %757 = load i64, ptr %756, align 8
  %758 = mul nsw i64 %757, %564
  %759 = icmp slt i64 %754, %758
  br i1 %759, label %848, label %760
760:
  %761 = icmp eq i64 %754, 0
  br i1 %761, label %762, label %773
762:
  %763 = getelementptr i8, ptr %747, i64 32
  store i64 %703, ptr %763, align 8
  %764 = load i64, ptr %90, align 8
  %765 = icmp slt i64 %764, 0
  %766 = select i1 %765, i64 %43, i64 0
  %767 = add i64 %766, %764
  %768 = mul i64 %767, %44
  %769 = getelementptr i64, ptr %42, i64 %768
  %770 = getelementptr i8, ptr %769, i64 56
  store i64 %746, ptr %770, align 8
  %771 = load i64, ptr %90, align 8
  %772 = add nsw i64 %771, 1
  store i64 %772, ptr %90, align 8
  br label %773
773:
  %774 = getelementptr i8, ptr %910, i64 16
  %775 = load i64, ptr %774, align 8
  %776 = icmp eq i64 %775, %572
  br i1 %776, label %780, label %777
777:
  store i64 %572, ptr %774, align 8
  %778 = load i64, ptr %753, align 8
  %779 = add nsw i64 %778, 1
  store i64 %779, ptr %753, align 8
  br label %780
780:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %781 = icmp slt i64 %895, -1
  %782 = select i1 %781, i64 %15, i64 0
  %783 = getelementptr i32, ptr %14, i64 %698
  %784 = getelementptr i32, ptr %783, i64 %782
  %785 = load i32, ptr %784, align 4
  %786 = sext i32 %785 to i64
  %787 = icmp slt i32 %785, 0
  %788 = select i1 %87, i1 true, i1 %787
  br i1 %788, label %789, label %790
789:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %932
790:
  %791 = mul nsw i64 %20, %786
  %792 = select i1 %781, i64 %17, i64 0
  %793 = getelementptr i32, ptr %16, i64 %698
  %794 = getelementptr i32, ptr %793, i64 %792
  %795 = load i32, ptr %794, align 4
  tail call fastcc void @1(ptr null)
  %796 = sext i32 %795 to i64
  %797 = icmp slt i32 %795, 0
  %798 = select i1 %797, i64 %19, i64 0
  %799 = add i64 %798, %796
  %800 = mul i64 %799, %20
  %801 = getelementptr i32, ptr %888, i64 %800
  %802 = load i32, ptr %801, align 4
  tail call fastcc void @1(ptr null)
  %803 = sext i32 %802 to i64
  %804 = add nsw i64 %791, %803
  br label %932
805:
  %806 = getelementptr i32, ptr %8, i64 %933
  %807 = load i32, ptr %806, align 4
  %808 = load i32, ptr %891, align 4
  %809 = icmp eq i32 %807, %808
  br i1 %809, label %810, label %816
810:
  %811 = getelementptr i32, ptr %10, i64 %933
  %812 = load i32, ptr %811, align 4
  %813 = load i32, ptr %893, align 4
  %814 = icmp eq i32 %812, %813
  %815 = zext i1 %814 to i64
  br label %816
816:
  %817 = phi i64 [ %815, %810 ], [ 0, %805 ], [ 0, %932 ]
  store i64 %817, ptr %748, align 8
  br label %848
818:
  %819 = icmp eq i64 %564, 0
  br i1 %819, label %820, label %822
820:
  %821 = load i64, ptr %90, align 8
  br label %822
822:
  %823 = phi i64 [ %821, %820 ], [ %565, %818 ]
  %824 = icmp slt i64 %823, 1
  br i1 %824, label %843, label %825
825:
  %826 = select i1 %819, i64 56, i64 64
  %827 = getelementptr i8, ptr %42, i64 %826
  br label %935
828:
  %829 = getelementptr i8, ptr %946, i64 48
  %830 = load i64, ptr %829, align 8
  %831 = icmp eq i64 %830, 0
  br i1 %831, label %832, label %840
832:
  %833 = icmp slt i64 %936, 0
  %834 = select i1 %833, i64 %43, i64 0
  %835 = add i64 %834, %936
  %836 = mul i64 %835, %44
  %837 = getelementptr i64, ptr %42, i64 %836
  %838 = getelementptr i8, ptr %837, i64 64
  store i64 %941, ptr %838, align 8
  %839 = add nsw i64 %936, 1
  br label %840
840:
  %841 = phi i64 [ %936, %828 ], [ %839, %832 ], [ %936, %935 ]
  %842 = icmp eq i64 %938, %823
  br i1 %842, label %843, label %935
843:
  %844 = phi i64 [ 0, %822 ], [ %841, %840 ]
  %845 = icmp ne i64 %844, 0
  %846 = select i1 %845, i1 true, i1 %100
  br i1 %846, label %563, label %847
847:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %956
848:
  %849 = phi i64 [ %698, %697 ], [ %698, %816 ], [ %895, %901 ], [ %698, %744 ], [ %698, %755 ]
  %850 = icmp samesign ugt i64 %896, 1
  br i1 %850, label %894, label %818
851:
  %852 = phi i64 [ %864, %856 ], [ 0, %568 ]
  %853 = phi i64 [ %866, %856 ], [ 0, %568 ]
  %854 = load i64, ptr %91, align 8
  %855 = icmp slt i64 %852, %854
  br i1 %855, label %580, label %573
856:
  %857 = sdiv i64 %572, %20
  %858 = srem i64 %572, %20
  %859 = xor i64 %858, %20
  %860 = icmp slt i64 %859, 0
  %861 = icmp ne i64 %858, 0
  %862 = and i1 %861, %860
  %863 = sext i1 %862 to i64
  %864 = add nsw i64 %857, %863
  %865 = select i1 %862, i64 %20, i64 0
  %866 = add i64 %865, %858
  br label %851
867:
  %868 = mul nsw i64 %610, %594
  %869 = icmp sgt i64 %609, 0
  %870 = icmp sgt i64 %594, 0
  %871 = icmp slt i64 %868, 1
  %872 = xor i1 %869, %871
  %873 = and i1 %870, %872
  br i1 %873, label %874, label %818
874:
  %875 = getelementptr i32, ptr %10, i64 %572
  %876 = getelementptr i32, ptr %8, i64 %572
  %877 = getelementptr i32, ptr %18, i64 %853
  %878 = getelementptr i64, ptr %12, i64 %852
  %879 = icmp slt i64 %852, 0
  %880 = select i1 %879, i64 %13, i64 0
  %881 = getelementptr i64, ptr %878, i64 %880
  %882 = load i64, ptr %881, align 8
  %883 = add nsw i64 %882, -1
  %884 = load i64, ptr %95, align 8
  %885 = icmp slt i64 %608, 1
  %886 = icmp slt i64 %853, 0
  %887 = select i1 %886, i64 %20, i64 0
  %888 = getelementptr i32, ptr %877, i64 %887
  %889 = icmp slt i32 %571, 0
  %890 = select i1 %889, i64 %9, i64 0
  %891 = getelementptr i32, ptr %876, i64 %890
  %892 = select i1 %889, i64 %11, i64 0
  %893 = getelementptr i32, ptr %875, i64 %892
  br label %894
894:
  %895 = phi i64 [ %883, %874 ], [ %849, %848 ]
  %896 = phi i64 [ %594, %874 ], [ %898, %848 ]
  %897 = phi i64 [ %884, %874 ], [ %899, %848 ]
  %898 = add nsw i64 %896, -1
  %899 = add i64 %897, %610
  %900 = load i64, ptr %96, align 8
  br i1 %550, label %612, label %675
901:
  %902 = phi i64 [ %674, %646 ], [ %696, %687 ], [ %686, %684 ]
  %903 = icmp eq i64 %902, 0
  br i1 %903, label %848, label %697
904:
  %905 = phi i64 [ %710, %705 ], [ %930, %913 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %906 = icmp slt i64 %905, 0
  %907 = select i1 %906, i64 %43, i64 0
  %908 = add i64 %907, %905
  %909 = mul i64 %908, %44
  %910 = getelementptr i64, ptr %42, i64 %909
  %911 = load i64, ptr %910, align 8
  %912 = icmp eq i64 %911, %548
  br i1 %912, label %716, label %711
913:
  %914 = phi i64 [ %930, %913 ], [ %710, %705 ]
  %915 = phi i64 [ %916, %913 ], [ 0, %705 ]
  %916 = add nuw nsw i64 %915, 1
  %917 = getelementptr i32, ptr %78, i64 %915
  %918 = load i32, ptr %917, align 4
  %919 = sext i32 %918 to i64
  %920 = icmp slt i64 %914, 0
  %921 = select i1 %920, i64 %46, i64 0
  %922 = add i64 %921, %914
  %923 = icmp slt i32 %918, 0
  %924 = select i1 %923, i64 %47, i64 0
  %925 = mul i64 %922, %47
  %926 = getelementptr i32, ptr %45, i64 %925
  %927 = getelementptr i32, ptr %926, i64 %924
  %928 = getelementptr i32, ptr %927, i64 %919
  %929 = load i32, ptr %928, align 4
  %930 = sext i32 %929 to i64
  %931 = icmp eq i64 %608, %916
  br i1 %931, label %904, label %913
932:
  %933 = phi i64 [ %786, %789 ], [ %804, %790 ]
  %934 = icmp sgt i64 %933, -1
  br i1 %934, label %805, label %816
935:
  %936 = phi i64 [ %841, %840 ], [ 0, %825 ]
  %937 = phi i64 [ %938, %840 ], [ 0, %825 ]
  %938 = add nuw nsw i64 %937, 1
  %939 = mul i64 %937, %44
  %940 = getelementptr i64, ptr %827, i64 %939
  %941 = load i64, ptr %940, align 8
  %942 = icmp slt i64 %941, 0
  %943 = select i1 %942, i64 %43, i64 0
  %944 = add i64 %943, %941
  %945 = mul i64 %944, %44
  %946 = getelementptr i64, ptr %42, i64 %945
  %947 = getelementptr i8, ptr %946, i64 40
  %948 = load i64, ptr %947, align 8
  %949 = getelementptr i8, ptr %946, i64 24
  %950 = load i64, ptr %949, align 8
  %951 = mul nsw i64 %950, %569
  %952 = icmp eq i64 %948, %951
  br i1 %952, label %828, label %840
953:
  ret void
954:
  %955 = phi i64 [ -1, %589 ], [ -2, %597 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %955, ptr %0, align 8
  br label %953
956:
  %957 = phi i64 [ 0, %847 ], [ %565, %563 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %957, ptr %101, align 8
  tail call fastcc void @1(ptr null)
  %958 = load i64, ptr %101, align 8
  %959 = icmp eq i64 %958, 0
  br i1 %959, label %960, label %1241
960:
  %961 = load i64, ptr %90, align 8
  %962 = icmp slt i64 %961, 1
  br i1 %962, label %1236, label %1302
963:
  %964 = getelementptr i8, ptr %1314, i64 48
  %965 = load i64, ptr %964, align 8
  %966 = icmp eq i64 %965, 0
  br label %967
967:
  %968 = phi i1 [ %966, %963 ], [ false, %1302 ]
  %969 = or i1 %1303, %968
  %970 = icmp eq i64 %961, %1305
  br i1 %970, label %971, label %1302
971:
  br i1 %969, label %972, label %1236
972:
  store i64 0, ptr %57, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %973 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %974 = icmp sgt i64 %973, 3
  %975 = and i64 %973, 2
  %976 = icmp eq i64 %975, 0
  %977 = and i64 %973, 1
  %978 = icmp eq i64 %977, 0
  %979 = tail call i64 @llvm.usub.sat.i64(i64 %973, i64 12)
  %980 = icmp sgt i64 %979, 0
  %981 = shl nsw i64 %979, 3
  %982 = sub nsw i64 %973, %979
  %983 = add nsw i64 %982, -4
  %984 = shl i64 %983, 2
  %985 = and i64 %984, -8
  %986 = shl i64 %983, 3
  br label %1131
987:
  %988 = phi i64 [ %989, %987 ], [ 0, %1138 ]
  %989 = add nuw nsw i64 %988, 1
  %990 = getelementptr i64, ptr %4, i64 %988
  %991 = getelementptr i8, ptr %990, i64 16
  %992 = load i64, ptr %991, align 8
  %993 = icmp slt i64 %1139, %992
  br i1 %993, label %994, label %987
994:
  %995 = phi i64 [ 0, %1138 ], [ %989, %987 ]
  %996 = mul i64 %995, %3
  %997 = getelementptr i64, ptr %2, i64 %996
  tail call fastcc void @0(ptr null)
  %998 = getelementptr i64, ptr %4, i64 %995
  %999 = load i64, ptr %998, align 8
  %1000 = sub nsw i64 %1139, %999
  store i64 0, ptr %57, align 8
  call fastcc void @3(ptr %57, ptr readonly %997, ptr readonly %5, i64 %1000)
  %1001 = load i64, ptr %57, align 8
  tail call fastcc void @1(ptr null)
  br i1 %69, label %1002, label %1009
1002:
  %1003 = icmp slt i32 %1136, 0
  %1004 = select i1 %1003, i64 %38, i64 0
  %1005 = add i64 %1004, %1137
  %1006 = mul i64 %1005, %39
  %1007 = getelementptr i8, ptr %37, i64 %1006
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %58, align 8
  call fastcc void @5(ptr %58, ptr readonly %1007, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %1008 = load i64, ptr %58, align 8
  tail call fastcc void @1(ptr null)
  br label %1009
1009:
  %1010 = phi i64 [ %1008, %1002 ], [ %1132, %994 ]
  %1011 = load i64, ptr %94, align 8
  %1012 = shl nsw i64 %1011, 3
  %1013 = icmp eq i64 %1011, 0
  br i1 %1013, label %1318, label %1151
1014:
  %1015 = load i64, ptr %96, align 8
  br i1 %974, label %1016, label %1079
1016:
  br i1 %980, label %1017, label %1050
1017:
  %1018 = phi i64 [ %1048, %1017 ], [ 0, %1016 ]
  %1019 = phi i64 [ %1047, %1017 ], [ 0, %1016 ]
  %1020 = shl nsw i64 %1018, 3
  %1021 = add nsw i64 %1020, %1164
  %1022 = add nsw i64 %1020, %1015
  %1023 = inttoptr i64 %1021 to ptr
  %1024 = load <4 x i64>, ptr %1023, align 8
  %1025 = add i64 %1021, 32
  %1026 = inttoptr i64 %1025 to ptr
  %1027 = load <4 x i64>, ptr %1026, align 8
  %1028 = add i64 %1021, 64
  %1029 = inttoptr i64 %1028 to ptr
  %1030 = load <4 x i64>, ptr %1029, align 8
  %1031 = inttoptr i64 %1022 to ptr
  %1032 = load <4 x i64>, ptr %1031, align 8
  %1033 = add i64 %1022, 32
  %1034 = inttoptr i64 %1033 to ptr
  %1035 = load <4 x i64>, ptr %1034, align 8
  %1036 = add i64 %1022, 64
  %1037 = inttoptr i64 %1036 to ptr
  %1038 = load <4 x i64>, ptr %1037, align 8
  %1039 = icmp ne <4 x i64> %1024, %1032
  %1040 = icmp ne <4 x i64> %1027, %1035
  %1041 = or <4 x i1> %1039, %1040
  %1042 = icmp ne <4 x i64> %1030, %1038
  %1043 = or <4 x i1> %1041, %1042
  %1044 = bitcast <4 x i1> %1043 to i4
  %1045 = icmp ne i4 %1044, 0
  %1046 = zext i1 %1045 to i64
  %1047 = or i64 %1019, %1046
  %1048 = add nuw nsw i64 %1018, 12
  %1049 = icmp slt i64 %1048, %979
  br i1 %1049, label %1017, label %1050
1050:
  %1051 = phi i64 [ 0, %1016 ], [ %1047, %1017 ]
  %1052 = add nsw i64 %1164, %981
  %1053 = add nsw i64 %1015, %981
  %1054 = inttoptr i64 %1052 to ptr
  %1055 = load <4 x i64>, ptr %1054, align 8
  %1056 = add i64 %1052, %985
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load <4 x i64>, ptr %1057, align 8
  %1059 = add i64 %1052, %986
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load <4 x i64>, ptr %1060, align 8
  %1062 = inttoptr i64 %1053 to ptr
  %1063 = load <4 x i64>, ptr %1062, align 8
  %1064 = add i64 %1053, %985
  %1065 = inttoptr i64 %1064 to ptr
  %1066 = load <4 x i64>, ptr %1065, align 8
  %1067 = add i64 %1053, %986
  %1068 = inttoptr i64 %1067 to ptr
  %1069 = load <4 x i64>, ptr %1068, align 8
  %1070 = icmp ne <4 x i64> %1055, %1063
  %1071 = icmp ne <4 x i64> %1058, %1066
  %1072 = or <4 x i1> %1070, %1071
  %1073 = icmp ne <4 x i64> %1061, %1069
  %1074 = or <4 x i1> %1072, %1073
  %1075 = bitcast <4 x i1> %1074 to i4
  %1076 = icmp ne i4 %1075, 0
  %1077 = zext i1 %1076 to i64
  %1078 = or i64 %1051, %1077
  br label %1173
1079:
  br i1 %976, label %1088, label %1080
1080:
  %1081 = inttoptr i64 %1164 to ptr
  %1082 = load <2 x i64>, ptr %1081, align 8
  %1083 = inttoptr i64 %1015 to ptr
  %1084 = load <2 x i64>, ptr %1083, align 8
  %1085 = icmp ne <2 x i64> %1082, %1084
  %1086 = bitcast <2 x i1> %1085 to i2
  %1087 = zext i2 %1086 to i64
  br label %1088
1088:
  %1089 = phi i64 [ 16, %1080 ], [ 0, %1079 ]
  %1090 = phi i64 [ %1087, %1080 ], [ 0, %1079 ]
  br i1 %978, label %1173, label %1091
1091:
  %1092 = add i64 %1089, %1164
  %1093 = inttoptr i64 %1092 to ptr
  %1094 = load i64, ptr %1093, align 8
  %1095 = add i64 %1089, %1015
  %1096 = inttoptr i64 %1095 to ptr
  %1097 = load i64, ptr %1096, align 8
  %1098 = icmp ne i64 %1094, %1097
  %1099 = zext i1 %1098 to i64
  %1100 = or i64 %1090, %1099
  br label %1173
1101:
  %1102 = load i64, ptr %98, align 8
  %1103 = shl nsw i64 %1102, 3
  %1104 = add nsw i64 %1103, %1164
  %1105 = load i64, ptr %99, align 8
  store i64 0, ptr %59, align 8
  call fastcc void @4(ptr %59, i64 %1104, i64 %1105, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %1106 = load i64, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1160, label %1176, label %1186
1107:
  %1108 = phi i1 [ %1235, %1229 ], [ %1162, %1173 ], [ %1162, %1161 ]
  %1109 = icmp samesign ugt i64 %1163, 1
  br i1 %1109, label %1161, label %1110
1110:
  %1111 = select i1 %1108, i32 -1, i32 %29
  %1112 = icmp slt i32 %1136, 0
  %1113 = select i1 %1112, i64 %9, i64 0
  %1114 = getelementptr i32, ptr %8, i64 %1113
  %1115 = getelementptr i32, ptr %1114, i64 %1137
  store i32 %1111, ptr %1115, align 4
  br i1 %1108, label %1129, label %1121
1116:
  %1117 = icmp slt i32 %1136, 0
  %1118 = select i1 %1117, i64 %9, i64 0
  %1119 = getelementptr i32, ptr %8, i64 %1118
  %1120 = getelementptr i32, ptr %1119, i64 %1137
  store i32 %29, ptr %1120, align 4
  br label %1121
1121:
  %1122 = load i64, ptr %103, align 8
  %1123 = icmp slt i64 %1122, 0
  %1124 = select i1 %1123, i64 %54, i64 0
  %1125 = getelementptr i32, ptr %53, i64 %1122
  %1126 = getelementptr i32, ptr %1125, i64 %1124
  store i32 %1136, ptr %1126, align 4
  %1127 = load i64, ptr %103, align 8
  %1128 = add nsw i64 %1127, 1
  store i64 %1128, ptr %103, align 8
  br label %1129
1129:
  %1130 = icmp eq i64 %1264, %1134
  br i1 %1130, label %1319, label %1131
1131:
  %1132 = phi i64 [ 0, %972 ], [ %1010, %1129 ]
  %1133 = phi i64 [ 0, %972 ], [ %1134, %1129 ]
  %1134 = add nuw nsw i64 %1133, 1
  %1135 = getelementptr i32, ptr %1266, i64 %1133
  %1136 = load i32, ptr %1135, align 4
  %1137 = sext i32 %1136 to i64
  br i1 %86, label %1138, label %1142
1138:
  %1139 = phi i64 [ %1150, %1142 ], [ 0, %1131 ]
  %1140 = load i64, ptr %91, align 8
  %1141 = icmp slt i64 %1139, %1140
  br i1 %1141, label %994, label %987
1142:
  %1143 = sdiv i64 %1137, %20
  %1144 = srem i64 %1137, %20
  %1145 = xor i64 %1144, %20
  %1146 = icmp slt i64 %1145, 0
  %1147 = icmp ne i64 %1144, 0
  %1148 = and i1 %1147, %1146
  %1149 = sext i1 %1148 to i64
  %1150 = add nsw i64 %1143, %1149
  br label %1138
1151:
  %1152 = mul nsw i64 %1012, %1001
  %1153 = icmp sgt i64 %1011, 0
  %1154 = icmp sgt i64 %1001, 0
  %1155 = icmp slt i64 %1152, 1
  %1156 = xor i1 %1153, %1155
  %1157 = select i1 %1156, i1 %1154, i1 false
  br i1 %1157, label %1158, label %1116
1158:
  %1159 = load i64, ptr %95, align 8
  %1160 = icmp slt i64 %1010, 1
  br label %1161
1161:
  %1162 = phi i1 [ false, %1158 ], [ %1108, %1107 ]
  %1163 = phi i64 [ %1001, %1158 ], [ %1165, %1107 ]
  %1164 = phi i64 [ %1159, %1158 ], [ %1166, %1107 ]
  %1165 = add nsw i64 %1163, -1
  %1166 = add i64 %1164, %1012
  %1167 = load i64, ptr %97, align 8
  %1168 = shl i64 %1167, 3
  %1169 = add i64 %1168, %1164
  %1170 = inttoptr i64 %1169 to ptr
  %1171 = load i64, ptr %1170, align 8
  %1172 = icmp eq i64 %1171, 2
  br i1 %1172, label %1014, label %1107
1173:
  %1174 = phi i64 [ %1078, %1050 ], [ %1100, %1091 ], [ %1090, %1088 ]
  %1175 = icmp eq i64 %1174, 0
  br i1 %1175, label %1107, label %1101
1176:
  %1177 = phi i64 [ %1106, %1101 ], [ %1203, %1186 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1178 = icmp slt i64 %1177, 0
  %1179 = select i1 %1178, i64 %43, i64 0
  %1180 = add i64 %1179, %1177
  %1181 = mul i64 %1180, %44
  %1182 = getelementptr i64, ptr %42, i64 %1181
  %1183 = getelementptr i8, ptr %1182, i64 8
  %1184 = load i64, ptr %1183, align 8
  %1185 = icmp eq i64 %1184, %1177
  br i1 %1185, label %1229, label %1205
1186:
  %1187 = phi i64 [ %1203, %1186 ], [ %1106, %1101 ]
  %1188 = phi i64 [ %1189, %1186 ], [ 0, %1101 ]
  %1189 = add nuw nsw i64 %1188, 1
  %1190 = getelementptr i32, ptr %78, i64 %1188
  %1191 = load i32, ptr %1190, align 4
  %1192 = sext i32 %1191 to i64
  %1193 = icmp slt i64 %1187, 0
  %1194 = select i1 %1193, i64 %46, i64 0
  %1195 = add i64 %1194, %1187
  %1196 = icmp slt i32 %1191, 0
  %1197 = select i1 %1196, i64 %47, i64 0
  %1198 = mul i64 %1195, %47
  %1199 = getelementptr i32, ptr %45, i64 %1198
  %1200 = getelementptr i32, ptr %1199, i64 %1197
  %1201 = getelementptr i32, ptr %1200, i64 %1192
  %1202 = load i32, ptr %1201, align 4
  %1203 = sext i32 %1202 to i64
  %1204 = icmp eq i64 %1010, %1189
  br i1 %1204, label %1176, label %1186
1205:
  %1206 = phi i64 [ %1220, %1205 ], [ %1177, %1176 ]
  %1207 = icmp slt i64 %1206, 0
  %1208 = select i1 %1207, i64 %43, i64 0
  %1209 = add i64 %1208, %1206
  %1210 = mul i64 %1209, %44
  %1211 = getelementptr i64, ptr %42, i64 %1210
  %1212 = getelementptr i8, ptr %1211, i64 8
  %1213 = load i64, ptr %1212, align 8
  %1214 = icmp slt i64 %1213, 0
  %1215 = select i1 %1214, i64 %43, i64 0
  %1216 = add i64 %1215, %1213
  %1217 = mul i64 %1216, %44
  %1218 = getelementptr i64, ptr %42, i64 %1217
  %1219 = getelementptr i8, ptr %1218, i64 8
  %1220 = load i64, ptr %1219, align 8
  store i64 %1220, ptr %1212, align 8
  %1221 = icmp slt i64 %1220, 0
  %1222 = select i1 %1221, i64 %43, i64 0
  %1223 = add i64 %1222, %1220
  %1224 = mul i64 %1223, %44
  %1225 = getelementptr i64, ptr %42, i64 %1224
  %1226 = getelementptr i8, ptr %1225, i64 8
  %1227 = load i64, ptr %1226, align 8
  %1228 = icmp eq i64 %1227, %1220
  br i1 %1228, label %1229, label %1205
1229:
  %1230 = phi i64 [ %1181, %1176 ], [ %1224, %1205 ]
  tail call fastcc void @1(ptr null)
  %1231 = getelementptr i64, ptr %42, i64 %1230
  %1232 = getelementptr i8, ptr %1231, i64 48
  %1233 = load i64, ptr %1232, align 8
  %1234 = icmp eq i64 %1233, 0
  %1235 = or i1 %1162, %1234
  br label %1107
1236:
  %1237 = load i64, ptr %102, align 8
  %1238 = add nsw i64 %1237, 1
  store i64 %1238, ptr %102, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1239 = tail call i64 @llvm.smax.i64(i64 %1264, i64 1)
  br label %1320
1240:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %953
1241:
  tail call fastcc void @1(ptr null)
  %1242 = icmp sgt i64 %1245, 1
  br i1 %1242, label %1243, label %1240
1243:
  %1244 = phi i64 [ %64, %67 ], [ %1247, %1241 ]
  %1245 = phi i64 [ %65, %67 ], [ %1246, %1241 ]
  %1246 = add nsw i64 %1245, -1
  %1247 = add i64 %1244, 1
  store i64 %1244, ptr %55, align 8
  %1248 = icmp slt i64 %1244, -1
  %1249 = select i1 %1248, i64 %27, i64 0
  %1250 = getelementptr i64, ptr %26, i64 %1244
  %1251 = getelementptr i8, ptr %1250, i64 8
  %1252 = getelementptr i64, ptr %1251, i64 %1249
  %1253 = load i64, ptr %1252, align 8
  %1254 = icmp slt i64 %1244, 0
  %1255 = select i1 %1254, i64 %27, i64 0
  %1256 = getelementptr i64, ptr %1250, i64 %1255
  %1257 = load i64, ptr %1256, align 8
  %1258 = icmp slt i64 %1257, 0
  %1259 = select i1 %1258, i64 %25, i64 0
  %1260 = add i64 %1259, %1257
  %1261 = icmp slt i64 %1260, 0
  br i1 %1261, label %1268, label %1269
1262:
  %1263 = phi i64 [ %25, %1283 ], [ %1281, %1280 ]
  %1264 = sub i64 %1263, %1274
  %1265 = tail call i64 @llvm.smax.i64(i64 %1264, i64 0)
  %1266 = getelementptr i32, ptr %24, i64 %1274
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1267 = icmp sgt i64 %1264, 0
  br i1 %1267, label %1284, label %105
1268:
  br label %1269
1269:
  %1270 = phi i64 [ 0, %1268 ], [ %1260, %1243 ]
  %1271 = icmp slt i64 %1260, %25
  br i1 %1271, label %1273, label %1272
1272:
  br label %1273
1273:
  %1274 = phi i64 [ %25, %1272 ], [ %1270, %1269 ]
  %1275 = icmp slt i64 %1253, 0
  %1276 = select i1 %1275, i64 %25, i64 0
  %1277 = add i64 %1276, %1253
  %1278 = icmp slt i64 %1277, 0
  br i1 %1278, label %1279, label %1280
1279:
  br label %1280
1280:
  %1281 = phi i64 [ 0, %1279 ], [ %1277, %1273 ]
  %1282 = icmp slt i64 %1277, %25
  br i1 %1282, label %1262, label %1283
1283:
  br label %1262
1284:
  %1285 = phi i1 [ %1299, %1284 ], [ false, %1262 ]
  %1286 = phi i64 [ %1290, %1284 ], [ 0, %1262 ]
  %1287 = shl i64 %1286, 2
  %1288 = getelementptr i8, ptr %1266, i64 %1287
  %1289 = load i32, ptr %1288, align 4
  %1290 = add nuw nsw i64 %1286, 1
  %1291 = sext i32 %1289 to i64
  %1292 = icmp slt i32 %1289, 0
  %1293 = select i1 %1292, i64 %7, i64 0
  %1294 = getelementptr i8, ptr %6, i64 %1291
  %1295 = getelementptr i8, ptr %1294, i64 %1293
  %1296 = load i8, ptr %1295, align 1
  %1297 = and i8 %1296, 4
  %1298 = icmp ne i8 %1297, 0
  %1299 = or i1 %1285, %1298
  %1300 = icmp eq i64 %1290, %1264
  br i1 %1300, label %104, label %1284
1301:
  store ptr null, ptr %1, align 8
  br label %953
1302:
  %1303 = phi i1 [ %969, %967 ], [ false, %960 ]
  %1304 = phi i64 [ %1305, %967 ], [ 0, %960 ]
  %1305 = add nuw nsw i64 %1304, 1
  %1306 = mul i64 %1304, %44
  %1307 = getelementptr i64, ptr %42, i64 %1306
  %1308 = getelementptr i8, ptr %1307, i64 56
  %1309 = load i64, ptr %1308, align 8
  %1310 = icmp slt i64 %1309, 0
  %1311 = select i1 %1310, i64 %43, i64 0
  %1312 = add i64 %1311, %1309
  %1313 = mul i64 %1312, %44
  %1314 = getelementptr i64, ptr %42, i64 %1313
  %1315 = getelementptr i8, ptr %1314, i64 32
  %1316 = load i64, ptr %1315, align 8
  %1317 = icmp eq i64 %1316, 2
  br i1 %1317, label %963, label %967
1318:
  store ptr null, ptr %1, align 8
  br label %953
1319:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %1241
1320:
  %1321 = phi i64 [ %1325, %1320 ], [ 0, %1236 ]
  %1322 = shl i64 %1321, 2
  %1323 = getelementptr i8, ptr %1266, i64 %1322
  %1324 = load i32, ptr %1323, align 4
  %1325 = add nuw nsw i64 %1321, 1
  %1326 = sext i32 %1324 to i64
  %1327 = icmp slt i32 %1324, 0
  %1328 = select i1 %1327, i64 %7, i64 0
  %1329 = getelementptr i8, ptr %6, i64 %1326
  %1330 = getelementptr i8, ptr %1329, i64 %1328
  %1331 = load i8, ptr %1330, align 1
  %1332 = or i8 %1331, 16
  store i8 %1332, ptr %1330, align 1
  %1333 = load i64, ptr %102, align 8
  %1334 = select i1 %1327, i64 %9, i64 0
  %1335 = getelementptr i32, ptr %8, i64 %1326
  %1336 = getelementptr i32, ptr %1335, i64 %1334
  %1337 = trunc i64 %1333 to i32
  %1338 = xor i32 %1337, -1
  store i32 %1338, ptr %1336, align 4
  %1339 = icmp eq i64 %1325, %1239
  br i1 %1339, label %1241, label %1320
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %5 = getelementptr i8, ptr %1, i64 80
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %7, 3
  br i1 %13, label %14, label %25
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %4 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %10
  %18 = add nsw i64 %16, %12
  %19 = inttoptr i64 %18 to ptr
  %20 = inttoptr i64 %17 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  store <4 x i64> %21, ptr %19, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %22, %14 ]
  %27 = and i64 %7, 2
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %10
  %32 = add nsw i64 %30, %12
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %31 to ptr
  %35 = load <2 x i64>, ptr %34, align 8
  store <2 x i64> %35, ptr %33, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %48, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %48
48:
  tail call fastcc void @1(ptr null)
  %49 = getelementptr i8, ptr %2, i64 40
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 8
  %52 = inttoptr i64 %51 to ptr
  store i64 0, ptr %52, align 8
  %53 = load i64, ptr %2, align 8
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 16
  %56 = load i64, ptr %55, align 8
  %57 = getelementptr i8, ptr %2, i64 24
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 32
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %49, align 8
  tail call fastcc void @1(ptr null)
  %62 = inttoptr i64 %53 to ptr
  %63 = tail call i64 %62(i64 %54, i64 %56, i64 %58, i64 %60, i64 %61)
  store i64 %63, ptr %0, align 8
  ret void
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %11, label %68
11:
  %12 = phi i64 [ 0, %9 ], [ %79, %68 ]
  %13 = add nsw i64 %7, -1
  %14 = and i64 %12, %13
  %15 = icmp slt i64 %14, 0
  %16 = select i1 %15, i64 %7, i64 0
  %17 = getelementptr i64, ptr %6, i64 %14
  %18 = getelementptr i64, ptr %17, i64 %16
  %19 = load i64, ptr %18, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %48, label %21
21:
  %22 = phi i64 [ %41, %39 ], [ %14, %11 ]
  %23 = icmp slt i64 %22, 0
  %24 = select i1 %23, i64 %7, i64 0
  %25 = getelementptr i64, ptr %6, i64 %22
  %26 = getelementptr i64, ptr %25, i64 %24
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, -1
  br i1 %10, label %38, label %29
29:
  %30 = icmp sgt i64 %27, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = add i64 %31, %28
  %33 = mul i64 %32, %5
  %34 = getelementptr i64, ptr %3, i64 %33
  br label %81
35:
  br i1 %92, label %38, label %39
36:
  %37 = phi i64 [ %8, %61 ], [ -1, %60 ], [ %28, %38 ]
  tail call fastcc void @1(ptr null)
  store i64 %37, ptr %0, align 8
  ret void
38:
  tail call fastcc void @1(ptr null)
  br label %36
39:
  %40 = add nsw i64 %22, 1
  %41 = and i64 %40, %13
  %42 = icmp slt i64 %41, 0
  %43 = select i1 %42, i64 %7, i64 0
  %44 = getelementptr i64, ptr %6, i64 %41
  %45 = getelementptr i64, ptr %44, i64 %43
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %50, label %21
48:
  %49 = icmp eq i64 %8, %4
  br i1 %49, label %60, label %52
50:
  %51 = icmp eq i64 %8, %4
  br i1 %51, label %60, label %53
52:
  br i1 %10, label %61, label %53
53:
  %54 = phi i64 [ %14, %52 ], [ %41, %50 ]
  %55 = icmp slt i64 %8, 0
  %56 = select i1 %55, i64 %4, i64 0
  %57 = add i64 %56, %8
  %58 = mul i64 %57, %5
  %59 = getelementptr i64, ptr %3, i64 %58
  br label %94
60:
  tail call fastcc void @1(ptr null)
  br label %36
61:
  %62 = phi i64 [ %14, %52 ], [ %54, %94 ]
  tail call fastcc void @1(ptr null)
  %63 = add nsw i64 %8, 1
  %64 = icmp slt i64 %62, 0
  %65 = select i1 %64, i64 %7, i64 0
  %66 = getelementptr i64, ptr %6, i64 %62
  %67 = getelementptr i64, ptr %66, i64 %65
  store i64 %63, ptr %67, align 8
  br label %36
68:
  %69 = phi i64 [ %79, %68 ], [ 0, %9 ]
  %70 = phi i64 [ %71, %68 ], [ 0, %9 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 3
  %73 = add i64 %72, %1
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = xor i64 %75, %69
  %77 = mul i64 %76, -7046029254386353131
  %78 = lshr i64 %77, 29
  %79 = xor i64 %78, %77
  %80 = icmp eq i64 %2, %71
  br i1 %80, label %11, label %68
81:
  %82 = phi i1 [ true, %29 ], [ %92, %81 ]
  %83 = phi i64 [ 0, %29 ], [ %84, %81 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = getelementptr i64, ptr %34, i64 %83
  %86 = load i64, ptr %85, align 8
  %87 = shl i64 %83, 3
  %88 = add i64 %87, %1
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = icmp eq i64 %86, %90
  %92 = and i1 %82, %91
  %93 = icmp eq i64 %2, %84
  br i1 %93, label %35, label %81
94:
  %95 = phi i64 [ 0, %53 ], [ %96, %94 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %1
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = getelementptr i64, ptr %59, i64 %95
  store i64 %100, ptr %101, align 8
  %102 = icmp eq i64 %2, %96
  br i1 %102, label %61, label %94
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i8, ptr %1, i64 %56
  %59 = load i8, ptr %58, align 1
  %60 = getelementptr i32, ptr %3, i64 %56
  %61 = zext i8 %59 to i32
  store i32 %61, ptr %60, align 4
  %62 = icmp eq i64 %2, %57
  br i1 %62, label %9, label %55
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i32, ptr %1, i64 %56
  %59 = load i32, ptr %58, align 4
  %60 = getelementptr i32, ptr %3, i64 %56
  store i32 %59, ptr %60, align 4
  %61 = icmp eq i64 %2, %57
  br i1 %61, label %9, label %55
}
define i64 @mark_fair(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, i64 %21, ptr readonly %22, i64 %23, i64 %24, ptr readonly %25, i64 %26, ptr readonly %27, i64 %28, i64 %29, i64 %30, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr readonly %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %53, i64 %54, ptr writeonly %55, i64 %56, ptr %57, i64 %58) nounwind {
  %60 = alloca i64, align 8
  %61 = alloca ptr, align 8
  %62 = trunc i64 %30 to i32
  call fastcc void @2(ptr %60, ptr %61, ptr %0, i64 %2, ptr %3, ptr %5, ptr %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21, ptr %22, i64 %23, i64 %24, ptr %25, i64 %26, ptr %27, i64 %28, i64 %29, i32 %62, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %54, ptr %55, i64 %56, ptr %57)
  %63 = load i64, ptr %60, align 8
  ret i64 %63
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %14 = icmp slt i64 %1, 1
  br i1 %14, label %59, label %15
15:
  %16 = getelementptr i32, ptr %6, i64 %8
  %17 = shl i64 %8, 3
  %18 = getelementptr i8, ptr %6, i64 %17
  %19 = icmp slt i64 %4, 1
  br label %46
20:
  %21 = icmp eq i64 %48, %1
  br i1 %21, label %59, label %46
22:
  %23 = phi i64 [ %57, %56 ], [ %44, %27 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %24 = getelementptr i32, ptr %55, i64 %57
  %25 = trunc i64 %23 to i32
  store i32 %25, ptr %24, align 4
  %26 = icmp eq i64 %4, %58
  br i1 %26, label %20, label %56
27:
  %28 = phi i64 [ %44, %27 ], [ %57, %56 ]
  %29 = phi i64 [ %30, %27 ], [ 0, %56 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = getelementptr i32, ptr %18, i64 %29
  %32 = load i32, ptr %31, align 4
  %33 = sext i32 %32 to i64
  %34 = icmp slt i64 %28, 0
  %35 = select i1 %34, i64 %4, i64 0
  %36 = add i64 %35, %28
  %37 = icmp slt i32 %32, 0
  %38 = select i1 %37, i64 %5, i64 0
  %39 = mul i64 %36, %5
  %40 = getelementptr i32, ptr %3, i64 %39
  %41 = getelementptr i32, ptr %40, i64 %38
  %42 = getelementptr i32, ptr %41, i64 %33
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  %45 = icmp eq i64 %51, %30
  br i1 %45, label %22, label %27
46:
  %47 = phi i64 [ 0, %15 ], [ %48, %20 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul i64 %47, %2
  %50 = getelementptr i32, ptr %0, i64 %49
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %13, align 8
  call fastcc void @6(ptr %13, ptr readonly %50, i64 %2, ptr %16, i64 %8, ptr %18, i64 %8)
  %51 = load i64, ptr %13, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %19, label %20, label %52
52:
  %53 = icmp slt i64 %51, 1
  %54 = mul i64 %47, %11
  %55 = getelementptr i32, ptr %9, i64 %54
  br label %56
56:
  %57 = phi i64 [ 0, %52 ], [ %58, %22 ]
  %58 = add nuw nsw i64 %57, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %53, label %22, label %27
59:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 0
}
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr writeonly %19, i64 %20) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %22 = icmp sgt i64 %14, 0
  br i1 %22, label %23, label %242
23:
  %24 = icmp eq i64 %8, 0
  %25 = icmp ne i64 %8, -1
  %26 = icmp eq i64 %8, 1
  br label %27
27:
  %28 = phi i64 [ %111, %110 ], [ 0, %23 ]
  %29 = phi i64 [ %112, %110 ], [ 0, %23 ]
  %30 = phi i64 [ %62, %110 ], [ 0, %23 ]
  %31 = phi i64 [ %114, %110 ], [ 0, %23 ]
  %32 = phi i64 [ %113, %110 ], [ 0, %23 ]
  %33 = icmp slt i64 %31, %14
  br i1 %33, label %34, label %60
34:
  %35 = getelementptr i64, ptr %13, i64 %31
  %36 = load i64, ptr %35, align 8
  %37 = sub i64 %36, %30
  %38 = mul i64 %37, %8
  %39 = icmp slt i64 %38, 1
  br i1 %39, label %60, label %40
40:
  %41 = mul nsw i64 %30, %8
  br label %118
42:
  %43 = select i1 %135, i64 %16, i64 0
  %44 = getelementptr i32, ptr %15, i64 %134
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = icmp eq i32 %46, 0
  br i1 %47, label %48, label %55
48:
  store i32 -1, ptr %45, align 4
  %49 = icmp slt i64 %119, 0
  %50 = select i1 %49, i64 %18, i64 0
  %51 = getelementptr i32, ptr %17, i64 %119
  %52 = getelementptr i32, ptr %51, i64 %50
  %53 = trunc i64 %134 to i32
  store i32 %53, ptr %52, align 4
  %54 = add nsw i64 %119, 1
  br label %55
55:
  %56 = phi i64 [ %119, %42 ], [ %54, %48 ], [ %119, %131 ]
  %57 = icmp samesign ugt i64 %120, 1
  br i1 %57, label %118, label %58
58:
  %59 = load i64, ptr %35, align 8
  br label %60
60:
  %61 = phi i64 [ %29, %27 ], [ %29, %34 ], [ %56, %58 ]
  %62 = phi i64 [ %30, %27 ], [ %36, %34 ], [ %59, %58 ]
  %63 = icmp slt i64 %28, %61
  br i1 %63, label %64, label %110
64:
  %65 = phi i64 [ %74, %107 ], [ %28, %60 ]
  %66 = phi i64 [ %108, %107 ], [ %61, %60 ]
  %67 = phi i64 [ %90, %107 ], [ %32, %60 ]
  %68 = icmp slt i64 %65, 0
  %69 = select i1 %68, i64 %18, i64 0
  %70 = getelementptr i32, ptr %17, i64 %65
  %71 = getelementptr i32, ptr %70, i64 %69
  %72 = load i32, ptr %71, align 4
  %73 = sext i32 %72 to i64
  %74 = add i64 %65, 1
  %75 = icmp slt i32 %72, 0
  %76 = select i1 %75, i64 %10, i64 0
  %77 = getelementptr i8, ptr %9, i64 %76
  %78 = getelementptr i8, ptr %77, i64 %73
  %79 = load i8, ptr %78, align 1
  %80 = and i8 %79, 24
  %81 = icmp eq i8 %80, 0
  br i1 %81, label %89, label %82
82:
  %83 = icmp slt i64 %67, 0
  %84 = select i1 %83, i64 %20, i64 0
  %85 = getelementptr i64, ptr %19, i64 %67
  %86 = getelementptr i64, ptr %85, i64 %84
  store i64 %73, ptr %86, align 8
  %87 = add nsw i64 %67, 1
  %88 = icmp eq i64 %87, %20
  br i1 %88, label %242, label %89
89:
  %90 = phi i64 [ %87, %82 ], [ %67, %64 ]
  br i1 %24, label %183, label %161
91:
  %92 = getelementptr i8, ptr %9, i64 %240
  %93 = load i8, ptr %92, align 1
  %94 = and i8 %93, 1
  %95 = icmp eq i8 %94, 0
  br i1 %95, label %104, label %96
96:
  %97 = getelementptr i32, ptr %15, i64 %240
  %98 = load i32, ptr %97, align 4
  %99 = icmp eq i32 %98, 0
  br i1 %99, label %100, label %104
100:
  store i32 %194, ptr %97, align 4
  %101 = getelementptr i32, ptr %17, i64 %196
  %102 = trunc i64 %240 to i32
  store i32 %102, ptr %101, align 4
  %103 = add nuw nsw i64 %196, 1
  br label %104
104:
  %105 = phi i64 [ %196, %96 ], [ %103, %100 ], [ %196, %91 ], [ %196, %239 ]
  %106 = icmp samesign ugt i64 %197, 1
  br i1 %106, label %195, label %107
107:
  %108 = phi i64 [ %66, %183 ], [ %105, %104 ]
  %109 = icmp eq i64 %74, %61
  br i1 %109, label %110, label %64
110:
  %111 = phi i64 [ %28, %60 ], [ %61, %107 ]
  %112 = phi i64 [ %61, %60 ], [ %108, %107 ]
  %113 = phi i64 [ %32, %60 ], [ %90, %107 ]
  %114 = add nuw nsw i64 %31, 1
  %115 = icmp slt i64 %114, %14
  %116 = icmp slt i64 %111, %112
  %117 = select i1 %115, i1 true, i1 %116
  br i1 %117, label %27, label %242
118:
  %119 = phi i64 [ %56, %55 ], [ %29, %40 ]
  %120 = phi i64 [ %122, %55 ], [ %38, %40 ]
  %121 = phi i64 [ %123, %55 ], [ %41, %40 ]
  %122 = add nsw i64 %120, -1
  %123 = add i64 %121, 1
  br i1 %24, label %131, label %124
124:
  %125 = icmp ne i64 %121, -9223372036854775808
  %126 = or i1 %25, %125
  br i1 %126, label %142, label %127
127:
  %128 = load i32, ptr %11, align 4
  %129 = sext i32 %128 to i64
  %130 = sub nsw i64 0, %129
  br label %131
131:
  %132 = phi i64 [ %130, %127 ], [ %158, %142 ], [ 0, %118 ]
  %133 = phi i64 [ 0, %127 ], [ %160, %142 ], [ 0, %118 ]
  %134 = add nsw i64 %133, %132
  %135 = icmp slt i64 %134, 0
  %136 = select i1 %135, i64 %10, i64 0
  %137 = getelementptr i8, ptr %9, i64 %134
  %138 = getelementptr i8, ptr %137, i64 %136
  %139 = load i8, ptr %138, align 1
  %140 = and i8 %139, 3
  %141 = icmp eq i8 %140, 3
  br i1 %141, label %42, label %55
142:
  %143 = sdiv i64 %121, %8
  %144 = srem i64 %121, %8
  %145 = xor i64 %144, %8
  %146 = icmp slt i64 %145, 0
  %147 = icmp ne i64 %144, 0
  %148 = and i1 %147, %146
  %149 = sext i1 %148 to i64
  %150 = add i64 %143, %149
  %151 = freeze i64 %150
  %152 = icmp slt i64 %151, 0
  %153 = select i1 %152, i64 %12, i64 0
  %154 = getelementptr i32, ptr %11, i64 %151
  %155 = getelementptr i32, ptr %154, i64 %153
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = mul nsw i64 %8, %157
  %159 = select i1 %148, i64 %8, i64 0
  %160 = add i64 %159, %144
  br label %131
161:
  %162 = sdiv i64 %73, %8
  %163 = srem i64 %73, %8
  %164 = xor i64 %163, %8
  %165 = icmp slt i64 %164, 0
  %166 = icmp ne i64 %163, 0
  %167 = and i1 %166, %165
  %168 = sext i1 %167 to i64
  %169 = add nsw i64 %162, %168
  %170 = freeze i64 %169
  %171 = icmp slt i64 %170, 0
  %172 = select i1 %171, i64 %1, i64 0
  %173 = getelementptr i64, ptr %0, i64 %170
  %174 = getelementptr i64, ptr %173, i64 %172
  %175 = icmp sgt i64 %164, -1
  %176 = icmp eq i64 %163, 0
  %177 = or i1 %176, %175
  %178 = zext i1 %177 to i64
  %179 = add nsw i64 %162, %178
  %180 = freeze i64 %179
  %181 = icmp slt i64 %180, 0
  %182 = select i1 %181, i64 %1, i64 0
  br label %183
183:
  %184 = phi i64 [ %180, %161 ], [ 1, %89 ]
  %185 = phi ptr [ %174, %161 ], [ %0, %89 ]
  %186 = phi i64 [ %182, %161 ], [ 0, %89 ]
  %187 = load i64, ptr %185, align 8
  %188 = getelementptr i64, ptr %0, i64 %184
  %189 = getelementptr i64, ptr %188, i64 %186
  %190 = load i64, ptr %189, align 8
  %191 = sub i64 %190, %187
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %107, label %193
193:
  %194 = add i32 %72, 1
  br label %195
195:
  %196 = phi i64 [ %66, %193 ], [ %105, %104 ]
  %197 = phi i64 [ %191, %193 ], [ %199, %104 ]
  %198 = phi i64 [ %187, %193 ], [ %200, %104 ]
  %199 = add nsw i64 %197, -1
  %200 = add i64 %198, 1
  br i1 %24, label %201, label %231
201:
  %202 = phi i64 [ %238, %231 ], [ 0, %195 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %203 = icmp slt i64 %198, 0
  %204 = select i1 %203, i64 %3, i64 0
  %205 = getelementptr i32, ptr %2, i64 %198
  %206 = getelementptr i32, ptr %205, i64 %204
  %207 = load i32, ptr %206, align 4
  %208 = sext i32 %207 to i64
  %209 = icmp slt i32 %207, 0
  %210 = select i1 %26, i1 true, i1 %209
  br i1 %210, label %211, label %212
211:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %239
212:
  %213 = mul nsw i64 %8, %208
  %214 = select i1 %203, i64 %5, i64 0
  %215 = getelementptr i32, ptr %4, i64 %198
  %216 = getelementptr i32, ptr %215, i64 %214
  %217 = load i32, ptr %216, align 4
  tail call fastcc void @1(ptr null)
  %218 = sext i32 %217 to i64
  %219 = icmp slt i32 %217, 0
  %220 = select i1 %219, i64 %7, i64 0
  %221 = add i64 %220, %218
  %222 = icmp slt i64 %202, 0
  %223 = select i1 %222, i64 %8, i64 0
  %224 = mul i64 %221, %8
  %225 = getelementptr i32, ptr %6, i64 %224
  %226 = getelementptr i32, ptr %225, i64 %202
  %227 = getelementptr i32, ptr %226, i64 %223
  %228 = load i32, ptr %227, align 4
  tail call fastcc void @1(ptr null)
  %229 = sext i32 %228 to i64
  %230 = add nsw i64 %213, %229
  br label %239
231:
  %232 = srem i64 %73, %8
  %233 = xor i64 %232, %8
  %234 = icmp slt i64 %233, 0
  %235 = icmp ne i64 %232, 0
  %236 = and i1 %235, %234
  %237 = select i1 %236, i64 %8, i64 0
  %238 = add i64 %237, %232
  br label %201
239:
  %240 = phi i64 [ %208, %211 ], [ %230, %212 ]
  %241 = icmp sgt i64 %240, -1
  br i1 %241, label %91, label %104
242:
  %243 = phi i64 [ %20, %82 ], [ 0, %21 ], [ %113, %110 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %243
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
