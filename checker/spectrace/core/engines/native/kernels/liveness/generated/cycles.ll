; made from 181502a3ce3ff85402b731617fdd0d9c2f0f6195caa8cbb55d23e4e5edffcdba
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
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr writeonly %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, ptr %23, i64 %24, i64 %25, ptr readonly %26, i64 %27) nounwind {
  %29 = trunc i64 %25 to i32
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
  %30 = icmp sgt i64 %27, 0
  br i1 %30, label %317, label %304
31:
  store i64 0, ptr %15, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %32 = icmp eq i64 %8, 0
  %33 = icmp eq i64 %8, 1
  %34 = icmp eq i64 %5, 0
  br label %329
35:
  store i32 %338, ptr %19, align 4
  %36 = trunc i64 %331 to i32
  store i32 %36, ptr %21, align 4
  br i1 %32, label %359, label %347
37:
  %38 = phi i64 [ %314, %312 ], [ %367, %366 ]
  %39 = phi i64 [ %315, %312 ], [ %368, %366 ]
  %40 = phi i64 [ %313, %312 ], [ %371, %366 ]
  %41 = add nsw i64 %38, -1
  %42 = icmp slt i64 %38, 1
  %43 = select i1 %42, i64 %20, i64 0
  %44 = getelementptr i32, ptr %19, i64 %41
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = sext i32 %46 to i64
  %48 = select i1 %42, i64 %24, i64 0
  %49 = getelementptr i64, ptr %23, i64 %41
  %50 = getelementptr i64, ptr %49, i64 %48
  %51 = load i64, ptr %50, align 8
  br i1 %33, label %53, label %52
52:
  br i1 %32, label %59, label %373
53:
  %54 = phi i64 [ 0, %37 ], [ %383, %373 ]
  %55 = phi i64 [ %47, %37 ], [ %381, %373 ]
  %56 = freeze i64 %55
  %57 = icmp slt i64 %56, -1
  %58 = select i1 %57, i64 %1, i64 0
  br label %59
59:
  %60 = phi i64 [ 0, %52 ], [ %56, %53 ]
  %61 = phi i64 [ 0, %52 ], [ %54, %53 ]
  %62 = phi i64 [ 0, %52 ], [ %58, %53 ]
  %63 = getelementptr i64, ptr %0, i64 %60
  %64 = getelementptr i8, ptr %63, i64 8
  %65 = getelementptr i64, ptr %64, i64 %62
  %66 = load i64, ptr %65, align 8
  %67 = icmp slt i64 %51, %66
  br i1 %67, label %68, label %135
68:
  %69 = getelementptr i32, ptr %6, i64 %61
  %70 = getelementptr i32, ptr %11, i64 %47
  %71 = icmp slt i64 %61, 0
  %72 = select i1 %71, i64 %8, i64 0
  %73 = getelementptr i32, ptr %69, i64 %72
  %74 = icmp slt i32 %46, 0
  %75 = select i1 %74, i64 %12, i64 0
  %76 = getelementptr i32, ptr %70, i64 %75
  br label %77
77:
  %78 = phi i64 [ %132, %131 ], [ %51, %68 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %79 = icmp slt i64 %78, 0
  %80 = select i1 %79, i64 %3, i64 0
  %81 = getelementptr i32, ptr %2, i64 %78
  %82 = getelementptr i32, ptr %81, i64 %80
  %83 = load i32, ptr %82, align 4
  %84 = sext i32 %83 to i64
  %85 = icmp slt i32 %83, 0
  %86 = select i1 %33, i1 true, i1 %85
  br i1 %86, label %87, label %88
87:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %384
88:
  %89 = mul nsw i64 %8, %84
  %90 = select i1 %79, i64 %5, i64 0
  %91 = getelementptr i32, ptr %4, i64 %78
  %92 = getelementptr i32, ptr %91, i64 %90
  %93 = load i32, ptr %92, align 4
  tail call fastcc void @1(ptr null)
  %94 = sext i32 %93 to i64
  %95 = icmp slt i32 %93, 0
  %96 = select i1 %95, i64 %7, i64 0
  %97 = add i64 %96, %94
  %98 = mul i64 %97, %8
  %99 = getelementptr i32, ptr %73, i64 %98
  %100 = load i32, ptr %99, align 4
  tail call fastcc void @1(ptr null)
  %101 = sext i32 %100 to i64
  %102 = add nsw i64 %89, %101
  br label %384
103:
  %104 = getelementptr i32, ptr %9, i64 %385
  %105 = load i32, ptr %104, align 4
  %106 = icmp eq i32 %105, %29
  br i1 %106, label %107, label %131
107:
  %108 = getelementptr i32, ptr %11, i64 %385
  %109 = load i32, ptr %108, align 4
  %110 = icmp eq i32 %109, 0
  br i1 %110, label %111, label %127
111:
  %112 = getelementptr i32, ptr %11, i64 %385
  %113 = icmp sgt i64 %38, 0
  %114 = select i1 %113, i64 0, i64 %24
  %115 = getelementptr i64, ptr %23, i64 %38
  %116 = getelementptr i8, ptr %115, i64 -8
  %117 = getelementptr i64, ptr %116, i64 %114
  store i64 %78, ptr %117, align 8
  %118 = icmp slt i64 %38, 0
  %119 = select i1 %118, i64 %20, i64 0
  %120 = getelementptr i32, ptr %19, i64 %38
  %121 = getelementptr i32, ptr %120, i64 %119
  %122 = trunc i64 %385 to i32
  store i32 %122, ptr %121, align 4
  %123 = select i1 %118, i64 %22, i64 0
  %124 = getelementptr i32, ptr %21, i64 %38
  %125 = getelementptr i32, ptr %124, i64 %123
  %126 = trunc i64 %40 to i32
  store i32 %126, ptr %125, align 4
  br i1 %32, label %399, label %387
127:
  %128 = load i32, ptr %76, align 4
  %129 = icmp slt i32 %109, %128
  br i1 %129, label %130, label %131
130:
  store i32 %109, ptr %76, align 4
  br label %131
131:
  %132 = add nsw i64 %78, 1
  %133 = load i64, ptr %65, align 8
  %134 = icmp slt i64 %132, %133
  br i1 %134, label %77, label %135
135:
  %136 = icmp slt i32 %46, 0
  %137 = select i1 %136, i64 %12, i64 0
  %138 = getelementptr i32, ptr %11, i64 %137
  %139 = getelementptr i32, ptr %138, i64 %47
  %140 = load i32, ptr %139, align 4
  %141 = icmp sgt i64 %38, 0
  %142 = select i1 %141, i64 0, i64 %22
  %143 = getelementptr i32, ptr %21, i64 %41
  %144 = getelementptr i32, ptr %143, i64 %142
  %145 = load i32, ptr %144, align 4
  %146 = icmp eq i32 %140, %145
  br i1 %146, label %153, label %147
147:
  %148 = icmp slt i64 %39, 0
  %149 = select i1 %148, i64 %18, i64 0
  %150 = getelementptr i32, ptr %17, i64 %39
  %151 = getelementptr i32, ptr %150, i64 %149
  store i32 %46, ptr %151, align 4
  %152 = add nsw i64 %39, 1
  br label %312
153:
  %154 = icmp slt i64 %370, 0
  %155 = select i1 %154, i64 %14, i64 0
  %156 = getelementptr i32, ptr %13, i64 %370
  %157 = getelementptr i32, ptr %156, i64 %155
  store i32 %46, ptr %157, align 4
  %158 = add nsw i64 %370, 1
  %159 = icmp eq i64 %39, 0
  br i1 %159, label %203, label %160
160:
  %161 = icmp sgt i64 %39, 0
  %162 = select i1 %161, i64 0, i64 %18
  %163 = getelementptr i32, ptr %17, i64 %39
  %164 = getelementptr i8, ptr %163, i64 -4
  %165 = getelementptr i32, ptr %164, i64 %162
  %166 = load i32, ptr %165, align 4
  %167 = sext i32 %166 to i64
  %168 = icmp slt i32 %166, 0
  %169 = select i1 %168, i64 %12, i64 0
  %170 = getelementptr i32, ptr %11, i64 %169
  %171 = getelementptr i32, ptr %170, i64 %167
  %172 = load i32, ptr %171, align 4
  %173 = icmp sgt i32 %140, %172
  br i1 %173, label %203, label %174
174:
  %175 = phi i64 [ %177, %189 ], [ %39, %160 ]
  %176 = phi i64 [ %187, %189 ], [ %158, %160 ]
  %177 = add nsw i64 %175, -1
  %178 = icmp sgt i64 %175, 0
  %179 = select i1 %178, i64 0, i64 %18
  %180 = getelementptr i32, ptr %17, i64 %177
  %181 = getelementptr i32, ptr %180, i64 %179
  %182 = load i32, ptr %181, align 4
  %183 = icmp slt i64 %176, 0
  %184 = select i1 %183, i64 %14, i64 0
  %185 = getelementptr i32, ptr %13, i64 %176
  %186 = getelementptr i32, ptr %185, i64 %184
  store i32 %182, ptr %186, align 4
  %187 = add nsw i64 %176, 1
  %188 = icmp eq i64 %177, 0
  br i1 %188, label %203, label %189
189:
  %190 = icmp slt i64 %175, 2
  %191 = select i1 %190, i64 %18, i64 0
  %192 = getelementptr i32, ptr %17, i64 %175
  %193 = getelementptr i8, ptr %192, i64 -8
  %194 = getelementptr i32, ptr %193, i64 %191
  %195 = load i32, ptr %194, align 4
  %196 = sext i32 %195 to i64
  %197 = icmp slt i32 %195, 0
  %198 = select i1 %197, i64 %12, i64 0
  %199 = getelementptr i32, ptr %11, i64 %198
  %200 = getelementptr i32, ptr %199, i64 %196
  %201 = load i32, ptr %200, align 4
  %202 = icmp sgt i32 %140, %201
  br i1 %202, label %203, label %174
203:
  %204 = phi i64 [ %39, %160 ], [ 0, %153 ], [ %177, %189 ], [ 0, %174 ]
  %205 = phi i64 [ %158, %160 ], [ %158, %153 ], [ %187, %174 ], [ %187, %189 ]
  %206 = sub i64 %205, %370
  %207 = icmp slt i64 %206, 1
  br i1 %207, label %208, label %211
208:
  %209 = sub nsw i64 %40, %206
  %210 = add nsw i64 %372, -1
  br label %289
211:
  %212 = trunc i64 %372 to i32
  br label %409
213:
  %214 = sub nsw i64 %40, %206
  %215 = add nsw i64 %372, -1
  %216 = icmp eq i64 %206, 1
  br i1 %216, label %217, label %289
217:
  br i1 %34, label %298, label %218
218:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %32, label %254, label %236
219:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %284
220:
  %221 = mul nsw i64 %8, %281
  %222 = select i1 %276, i64 %5, i64 0
  %223 = getelementptr i32, ptr %4, i64 %273
  %224 = getelementptr i32, ptr %223, i64 %222
  %225 = load i32, ptr %224, align 4
  tail call fastcc void @1(ptr null)
  %226 = sext i32 %225 to i64
  %227 = icmp slt i32 %225, 0
  %228 = select i1 %227, i64 %7, i64 0
  %229 = add i64 %228, %226
  %230 = mul i64 %229, %8
  %231 = getelementptr i32, ptr %269, i64 %230
  %232 = load i32, ptr %231, align 4
  tail call fastcc void @1(ptr null)
  %233 = sext i32 %232 to i64
  %234 = add nsw i64 %221, %233
  br label %284
235:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %287, label %289, label %298
236:
  %237 = sdiv i64 %47, %8
  %238 = srem i64 %47, %8
  %239 = xor i64 %238, %8
  %240 = icmp slt i64 %239, 0
  %241 = icmp ne i64 %238, 0
  %242 = and i1 %241, %240
  %243 = sext i1 %242 to i64
  %244 = add nsw i64 %237, %243
  %245 = freeze i64 %244
  %246 = select i1 %242, i64 %8, i64 0
  %247 = add i64 %246, %238
  %248 = icmp slt i64 %245, 0
  %249 = select i1 %248, i64 %1, i64 0
  %250 = getelementptr i64, ptr %0, i64 %245
  %251 = getelementptr i64, ptr %250, i64 %249
  %252 = icmp slt i64 %245, -1
  %253 = select i1 %252, i64 %1, i64 0
  br label %254
254:
  %255 = phi ptr [ %251, %236 ], [ %0, %218 ]
  %256 = phi ptr [ %250, %236 ], [ %0, %218 ]
  %257 = phi i64 [ %247, %236 ], [ 0, %218 ]
  %258 = phi i64 [ %253, %236 ], [ 0, %218 ]
  %259 = load i64, ptr %255, align 8
  %260 = getelementptr i8, ptr %256, i64 8
  %261 = getelementptr i64, ptr %260, i64 %258
  %262 = load i64, ptr %261, align 8
  tail call fastcc void @1(ptr null)
  %263 = sub i64 %262, %259
  %264 = icmp slt i64 %263, 1
  br i1 %264, label %297, label %265
265:
  %266 = getelementptr i32, ptr %6, i64 %257
  %267 = icmp slt i64 %257, 0
  %268 = select i1 %267, i64 %8, i64 0
  %269 = getelementptr i32, ptr %266, i64 %268
  br label %270
270:
  %271 = phi i1 [ false, %265 ], [ %287, %284 ]
  %272 = phi i64 [ %263, %265 ], [ %274, %284 ]
  %273 = phi i64 [ %259, %265 ], [ %275, %284 ]
  %274 = add nsw i64 %272, -1
  %275 = add i64 %273, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %276 = icmp slt i64 %273, 0
  %277 = select i1 %276, i64 %3, i64 0
  %278 = getelementptr i32, ptr %2, i64 %273
  %279 = getelementptr i32, ptr %278, i64 %277
  %280 = load i32, ptr %279, align 4
  %281 = sext i32 %280 to i64
  %282 = icmp slt i32 %280, 0
  %283 = select i1 %33, i1 true, i1 %282
  br i1 %283, label %219, label %220
284:
  %285 = phi i64 [ %281, %219 ], [ %234, %220 ]
  %286 = icmp eq i64 %285, %47
  %287 = or i1 %271, %286
  %288 = icmp samesign ugt i64 %272, 1
  br i1 %288, label %270, label %235
289:
  %290 = phi i64 [ %210, %208 ], [ %215, %235 ], [ %215, %213 ]
  %291 = phi i64 [ %209, %208 ], [ %214, %235 ], [ %214, %213 ]
  %292 = add nsw i64 %369, 1
  %293 = icmp slt i64 %369, -1
  %294 = select i1 %293, i64 %16, i64 0
  %295 = getelementptr i64, ptr %15, i64 %292
  %296 = getelementptr i64, ptr %295, i64 %294
  store i64 %205, ptr %296, align 8
  br label %298
297:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %298
298:
  %299 = phi i64 [ %290, %289 ], [ %215, %235 ], [ %215, %217 ], [ %215, %297 ]
  %300 = phi i64 [ %291, %289 ], [ %214, %235 ], [ %214, %217 ], [ %214, %297 ]
  %301 = phi i64 [ %292, %289 ], [ %369, %235 ], [ %369, %217 ], [ %369, %297 ]
  %302 = phi i64 [ %205, %289 ], [ %370, %235 ], [ %370, %217 ], [ %370, %297 ]
  %303 = icmp eq i64 %41, 0
  br i1 %303, label %305, label %366
304:
  store i64 0, ptr %15, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %425
305:
  %306 = phi i64 [ %334, %329 ], [ %315, %312 ], [ %204, %298 ]
  %307 = phi i64 [ %333, %329 ], [ %369, %312 ], [ %301, %298 ]
  %308 = phi i64 [ %332, %329 ], [ %370, %312 ], [ %302, %298 ]
  %309 = phi i64 [ %331, %329 ], [ %313, %312 ], [ %300, %298 ]
  %310 = phi i64 [ %330, %329 ], [ %372, %312 ], [ %299, %298 ]
  %311 = icmp eq i64 %339, %27
  br i1 %311, label %425, label %329
312:
  %313 = phi i64 [ %40, %147 ], [ %407, %399 ]
  %314 = phi i64 [ %41, %147 ], [ %408, %399 ]
  %315 = phi i64 [ %152, %147 ], [ %39, %399 ]
  %316 = icmp eq i64 %314, 0
  br i1 %316, label %305, label %37
317:
  %318 = phi i64 [ %322, %317 ], [ 0, %28 ]
  %319 = shl i64 %318, 2
  %320 = getelementptr i8, ptr %26, i64 %319
  %321 = load i32, ptr %320, align 4
  %322 = add nuw nsw i64 %318, 1
  %323 = sext i32 %321 to i64
  %324 = icmp slt i32 %321, 0
  %325 = select i1 %324, i64 %12, i64 0
  %326 = getelementptr i32, ptr %11, i64 %323
  %327 = getelementptr i32, ptr %326, i64 %325
  store i32 0, ptr %327, align 4
  %328 = icmp eq i64 %322, %27
  br i1 %328, label %31, label %317
329:
  %330 = phi i64 [ %10, %31 ], [ %310, %305 ]
  %331 = phi i64 [ 1, %31 ], [ %309, %305 ]
  %332 = phi i64 [ 0, %31 ], [ %308, %305 ]
  %333 = phi i64 [ 0, %31 ], [ %307, %305 ]
  %334 = phi i64 [ 0, %31 ], [ %306, %305 ]
  %335 = phi i64 [ 0, %31 ], [ %339, %305 ]
  %336 = shl i64 %335, 2
  %337 = getelementptr i8, ptr %26, i64 %336
  %338 = load i32, ptr %337, align 4
  %339 = add nuw nsw i64 %335, 1
  %340 = sext i32 %338 to i64
  %341 = icmp slt i32 %338, 0
  %342 = select i1 %341, i64 %12, i64 0
  %343 = getelementptr i32, ptr %11, i64 %342
  %344 = getelementptr i32, ptr %343, i64 %340
  %345 = load i32, ptr %344, align 4
  %346 = icmp eq i32 %345, 0
  br i1 %346, label %35, label %305
347:
  %348 = sdiv i64 %340, %8
  %349 = srem i64 %340, %8
  %350 = xor i64 %349, %8
  %351 = icmp slt i64 %350, 0
  %352 = icmp ne i64 %349, 0
  %353 = and i1 %352, %351
  %354 = sext i1 %353 to i64
  %355 = add nsw i64 %348, %354
  %356 = freeze i64 %355
  %357 = icmp slt i64 %356, 0
  %358 = select i1 %357, i64 %1, i64 0
  br label %359
359:
  %360 = phi i64 [ 0, %35 ], [ %356, %347 ]
  %361 = phi i64 [ 0, %35 ], [ %358, %347 ]
  %362 = getelementptr i64, ptr %0, i64 %360
  %363 = getelementptr i64, ptr %362, i64 %361
  %364 = load i64, ptr %363, align 8
  store i64 %364, ptr %23, align 8
  store i32 %36, ptr %344, align 4
  %365 = add nsw i64 %331, 1
  br label %366
366:
  %367 = phi i64 [ 1, %359 ], [ %41, %298 ]
  %368 = phi i64 [ %334, %359 ], [ %204, %298 ]
  %369 = phi i64 [ %333, %359 ], [ %301, %298 ]
  %370 = phi i64 [ %332, %359 ], [ %302, %298 ]
  %371 = phi i64 [ %365, %359 ], [ %300, %298 ]
  %372 = phi i64 [ %330, %359 ], [ %299, %298 ]
  br label %37
373:
  %374 = sdiv i64 %47, %8
  %375 = srem i64 %47, %8
  %376 = xor i64 %375, %8
  %377 = icmp slt i64 %376, 0
  %378 = icmp ne i64 %375, 0
  %379 = and i1 %378, %377
  %380 = sext i1 %379 to i64
  %381 = add nsw i64 %374, %380
  %382 = select i1 %379, i64 %8, i64 0
  %383 = add i64 %382, %375
  br label %53
384:
  %385 = phi i64 [ %84, %87 ], [ %102, %88 ]
  %386 = icmp sgt i64 %385, -1
  br i1 %386, label %103, label %131
387:
  %388 = sdiv i64 %385, %8
  %389 = srem i64 %385, %8
  %390 = xor i64 %389, %8
  %391 = icmp slt i64 %390, 0
  %392 = icmp ne i64 %389, 0
  %393 = and i1 %392, %391
  %394 = sext i1 %393 to i64
  %395 = add nsw i64 %388, %394
  %396 = freeze i64 %395
  %397 = icmp slt i64 %396, 0
  %398 = select i1 %397, i64 %1, i64 0
  br label %399
399:
  %400 = phi i64 [ 0, %111 ], [ %396, %387 ]
  %401 = phi i64 [ 0, %111 ], [ %398, %387 ]
  %402 = getelementptr i64, ptr %0, i64 %400
  %403 = getelementptr i64, ptr %402, i64 %401
  %404 = load i64, ptr %403, align 8
  %405 = select i1 %118, i64 %24, i64 0
  %406 = getelementptr i64, ptr %115, i64 %405
  store i64 %404, ptr %406, align 8
  store i32 %126, ptr %112, align 4
  %407 = add nsw i64 %40, 1
  %408 = add nsw i64 %38, 1
  br label %312
409:
  %410 = phi i64 [ %206, %211 ], [ %412, %409 ]
  %411 = phi i64 [ %370, %211 ], [ %413, %409 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 1
  %414 = icmp slt i64 %411, 0
  %415 = select i1 %414, i64 %14, i64 0
  %416 = getelementptr i32, ptr %13, i64 %411
  %417 = getelementptr i32, ptr %416, i64 %415
  %418 = load i32, ptr %417, align 4
  %419 = sext i32 %418 to i64
  %420 = icmp slt i32 %418, 0
  %421 = select i1 %420, i64 %12, i64 0
  %422 = getelementptr i32, ptr %11, i64 %421
  %423 = getelementptr i32, ptr %422, i64 %419
  store i32 %212, ptr %423, align 4
  %424 = icmp samesign ugt i64 %410, 1
  br i1 %424, label %409, label %213
425:
  %426 = phi i64 [ 0, %304 ], [ %307, %305 ]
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
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr readonly %8, i64 %9, i64 %10, ptr %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, ptr readonly %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr readonly %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, ptr %45, i64 %46, ptr %47, i64 %48, i64 %49, i32 %50, ptr writeonly %51, i64 %52, ptr %53) nounwind {
  %55 = alloca i64, align 8
  %56 = alloca i64, align 8
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = alloca i64, align 8
  %60 = alloca i64, align 8
  %61 = alloca i64, align 8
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
  %62 = load i64, ptr %53, align 8
  %63 = sub i64 %49, %62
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
  %64 = icmp slt i64 %63, 1
  br i1 %64, label %1202, label %65
65:
  %66 = getelementptr i8, ptr %53, i64 40
  %67 = icmp sgt i64 %39, 1
  %68 = icmp slt i64 %46, 1
  %69 = icmp slt i64 %32, 0
  %70 = select i1 %69, i64 %46, i64 0
  %71 = add i64 %70, %32
  %72 = icmp slt i64 %71, 0
  %73 = icmp slt i64 %71, %46
  %74 = getelementptr i32, ptr %45, i64 %46
  %75 = shl i64 %46, 3
  %76 = getelementptr i8, ptr %45, i64 %75
  %77 = icmp sgt i64 %28, 0
  %78 = getelementptr i8, ptr %37, i64 %32
  %79 = select i1 %69, i64 %39, i64 0
  %80 = getelementptr i8, ptr %78, i64 %79
  %81 = icmp slt i64 %32, 1
  %82 = add i64 %79, %32
  %83 = getelementptr i8, ptr %37, i64 %82
  %84 = icmp eq i64 %10, 0
  %85 = icmp eq i64 %10, 1
  %86 = add nsw i64 %41, -1
  %87 = icmp slt i64 %28, 1
  %88 = getelementptr i8, ptr %53, i64 56
  %89 = getelementptr i8, ptr %19, i64 392
  %90 = getelementptr i8, ptr %20, i64 24
  %91 = add nsw i64 %39, -1
  %92 = getelementptr i8, ptr %20, i64 48
  %93 = getelementptr i8, ptr %20, i64 16
  %94 = getelementptr i8, ptr %20, i64 8
  %95 = getelementptr i8, ptr %20, i64 56
  %96 = getelementptr i8, ptr %20, i64 64
  %97 = icmp ne i64 %26, 0
  %98 = getelementptr i8, ptr %53, i64 64
  %99 = getelementptr i8, ptr %53, i64 48
  %100 = getelementptr i8, ptr %53, i64 32
  br label %1206
101:
  tail call fastcc void @1(ptr null)
  br i1 %1262, label %102, label %1204
102:
  %103 = load i64, ptr %66, align 8
  %104 = add nsw i64 %103, 1
  store i64 %104, ptr %66, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %67, label %105, label %544
105:
  %106 = load i64, ptr %66, align 8
  store i64 0, ptr %61, align 8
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %68, label %363, label %364
107:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %380
108:
  tail call fastcc void @1(ptr null)
  br i1 %81, label %109, label %393
109:
  %110 = load i32, ptr %1229, align 4
  %111 = sext i32 %110 to i64
  %112 = icmp slt i32 %110, 0
  %113 = select i1 %112, i64 %38, i64 0
  %114 = add i64 %113, %111
  %115 = mul i64 %114, %39
  %116 = getelementptr i8, ptr %83, i64 %115
  store i8 1, ptr %116, align 1
  %117 = load i32, ptr %1229, align 4
  tail call fastcc void @1(ptr null)
  store i32 %117, ptr %43, align 4
  %118 = icmp sgt i64 %360, 16
  %119 = icmp slt i64 %360, 1
  br label %120
120:
  %121 = phi i64 [ %28, %109 ], [ %315, %314 ]
  %122 = phi i64 [ 0, %109 ], [ %127, %314 ]
  %123 = phi i64 [ 1, %109 ], [ %316, %314 ]
  %124 = getelementptr i32, ptr %43, i64 %122
  %125 = load i32, ptr %124, align 4
  %126 = sext i32 %125 to i64
  %127 = add nuw nsw i64 %122, 1
  br i1 %84, label %428, label %406
128:
  %129 = getelementptr i32, ptr %11, i64 %496
  %130 = load i32, ptr %129, align 4
  %131 = load i32, ptr %443, align 4
  %132 = icmp eq i32 %130, %131
  br i1 %132, label %133, label %354
133:
  %134 = getelementptr i32, ptr %13, i64 %496
  %135 = load i32, ptr %134, align 4
  %136 = load i32, ptr %445, align 4
  %137 = icmp eq i32 %135, %136
  br i1 %137, label %138, label %354
138:
  %139 = select i1 %459, i64 %7, i64 0
  %140 = getelementptr i32, ptr %6, i64 %454
  %141 = getelementptr i32, ptr %140, i64 %139
  %142 = load i32, ptr %141, align 4
  %143 = mul i64 %496, %39
  %144 = getelementptr i8, ptr %37, i64 %143
  %145 = getelementptr i8, ptr %144, i64 %82
  %146 = load i8, ptr %145, align 1
  %147 = icmp eq i8 %146, 0
  br i1 %147, label %148, label %163
148:
  br i1 %81, label %156, label %149
149:
  %150 = sext i32 %142 to i64
  %151 = icmp slt i32 %142, 0
  %152 = select i1 %151, i64 %31, i64 0
  %153 = add i64 %152, %150
  %154 = mul i64 %153, %32
  %155 = getelementptr i32, ptr %30, i64 %154
  br label %498
156:
  store i8 1, ptr %145, align 1
  %157 = icmp slt i64 %451, 0
  %158 = select i1 %157, i64 %44, i64 0
  %159 = getelementptr i32, ptr %43, i64 %451
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = trunc i64 %496 to i32
  store i32 %161, ptr %160, align 4
  %162 = add nsw i64 %451, 1
  br label %354
163:
  %164 = icmp sgt i64 %452, %36
  br i1 %164, label %165, label %354
165:
  br i1 %81, label %173, label %166
166:
  %167 = sext i32 %142 to i64
  %168 = icmp slt i32 %142, 0
  %169 = select i1 %168, i64 %31, i64 0
  %170 = add i64 %169, %167
  %171 = mul i64 %170, %32
  %172 = getelementptr i32, ptr %30, i64 %171
  br label %511
173:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %118, label %174, label %175
174:
  tail call fastcc void @1(ptr null)
  br label %202
175:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %119, label %176, label %189
176:
  %177 = phi i64 [ 0, %175 ], [ %198, %189 ]
  tail call fastcc void @1(ptr null)
  %178 = mul i64 %177, -7046029254386353131
  %179 = lshr i64 %178, 40
  %180 = and i64 %179, %86
  %181 = mul i64 %180, %42
  %182 = getelementptr i64, ptr %40, i64 %181
  %183 = load i64, ptr %182, align 8
  %184 = icmp eq i64 %183, %106
  br i1 %184, label %185, label %200
185:
  %186 = getelementptr i8, ptr %182, i64 8
  %187 = load i64, ptr %186, align 8
  %188 = icmp eq i64 %187, %177
  store i64 %177, ptr %186, align 8
  tail call fastcc void @1(ptr null)
  br i1 %188, label %354, label %203
189:
  %190 = phi i64 [ %198, %189 ], [ 0, %175 ]
  %191 = phi i64 [ %195, %189 ], [ 0, %175 ]
  %192 = shl i64 %191, 2
  %193 = getelementptr i8, ptr %362, i64 %192
  %194 = load i32, ptr %193, align 4
  %195 = add nuw nsw i64 %191, 1
  %196 = sext i32 %194 to i64
  %197 = shl i64 %190, 4
  %198 = or i64 %197, %196
  %199 = icmp eq i64 %360, %195
  br i1 %199, label %176, label %189
200:
  store i64 %106, ptr %182, align 8
  %201 = getelementptr i8, ptr %182, i64 8
  store i64 %177, ptr %201, align 8
  br label %202
202:
  tail call fastcc void @1(ptr null)
  br label %203
203:
  store i64 0, ptr %61, align 8
  call fastcc void @6(ptr %61, ptr null, ptr %362, i64 %361, ptr null, ptr %74, i64 %46, ptr null, ptr %76, i64 %46)
  %204 = load i64, ptr %61, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %77, label %205, label %311
205:
  %206 = icmp slt i64 %204, 1
  br label %246
207:
  %208 = phi i64 [ %222, %207 ], [ %248, %246 ]
  %209 = icmp slt i64 %208, 0
  %210 = select i1 %209, i64 %28, i64 0
  %211 = add i64 %210, %208
  %212 = mul i64 %211, %29
  %213 = getelementptr i64, ptr %27, i64 %212
  %214 = getelementptr i8, ptr %213, i64 8
  %215 = load i64, ptr %214, align 8
  %216 = icmp slt i64 %215, 0
  %217 = select i1 %216, i64 %28, i64 0
  %218 = add i64 %217, %215
  %219 = mul i64 %218, %29
  %220 = getelementptr i64, ptr %27, i64 %219
  %221 = getelementptr i8, ptr %220, i64 8
  %222 = load i64, ptr %221, align 8
  store i64 %222, ptr %214, align 8
  %223 = icmp slt i64 %222, 0
  %224 = select i1 %223, i64 %28, i64 0
  %225 = add i64 %224, %222
  %226 = mul i64 %225, %29
  %227 = getelementptr i64, ptr %27, i64 %226
  %228 = getelementptr i8, ptr %227, i64 8
  %229 = load i64, ptr %228, align 8
  %230 = icmp eq i64 %229, %222
  br i1 %230, label %231, label %207
231:
  %232 = phi i64 [ %248, %246 ], [ %222, %207 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %206, label %255, label %265
233:
  %234 = tail call i64 @llvm.smin.i64(i64 %309, i64 %232)
  %235 = tail call i64 @llvm.smax.i64(i64 %309, i64 %232)
  %236 = icmp slt i64 %235, 0
  %237 = select i1 %236, i64 %28, i64 0
  %238 = add i64 %237, %235
  %239 = mul i64 %238, %29
  %240 = getelementptr i64, ptr %27, i64 %239
  %241 = getelementptr i8, ptr %240, i64 8
  store i64 %234, ptr %241, align 8
  %242 = add nsw i64 %247, 1
  br label %243
243:
  %244 = phi i64 [ %242, %233 ], [ %247, %308 ]
  %245 = icmp eq i64 %249, %28
  br i1 %245, label %311, label %246
246:
  %247 = phi i64 [ 0, %205 ], [ %244, %243 ]
  %248 = phi i64 [ 0, %205 ], [ %249, %243 ]
  %249 = add nuw nsw i64 %248, 1
  tail call fastcc void @0(ptr null)
  %250 = mul i64 %248, %29
  %251 = getelementptr i64, ptr %27, i64 %250
  %252 = getelementptr i8, ptr %251, i64 8
  %253 = load i64, ptr %252, align 8
  %254 = icmp eq i64 %253, %248
  br i1 %254, label %231, label %207
255:
  %256 = phi i64 [ %248, %231 ], [ %282, %265 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %257 = icmp slt i64 %256, 0
  %258 = select i1 %257, i64 %28, i64 0
  %259 = add i64 %258, %256
  %260 = mul i64 %259, %29
  %261 = getelementptr i64, ptr %27, i64 %260
  %262 = getelementptr i8, ptr %261, i64 8
  %263 = load i64, ptr %262, align 8
  %264 = icmp eq i64 %263, %256
  br i1 %264, label %308, label %284
265:
  %266 = phi i64 [ %282, %265 ], [ %248, %231 ]
  %267 = phi i64 [ %268, %265 ], [ 0, %231 ]
  %268 = add nuw nsw i64 %267, 1
  %269 = getelementptr i32, ptr %76, i64 %267
  %270 = load i32, ptr %269, align 4
  %271 = sext i32 %270 to i64
  %272 = icmp slt i64 %266, 0
  %273 = select i1 %272, i64 %34, i64 0
  %274 = add i64 %273, %266
  %275 = icmp slt i32 %270, 0
  %276 = select i1 %275, i64 %35, i64 0
  %277 = mul i64 %274, %35
  %278 = getelementptr i32, ptr %33, i64 %277
  %279 = getelementptr i32, ptr %278, i64 %276
  %280 = getelementptr i32, ptr %279, i64 %271
  %281 = load i32, ptr %280, align 4
  %282 = sext i32 %281 to i64
  %283 = icmp eq i64 %204, %268
  br i1 %283, label %255, label %265
284:
  %285 = phi i64 [ %299, %284 ], [ %256, %255 ]
  %286 = icmp slt i64 %285, 0
  %287 = select i1 %286, i64 %28, i64 0
  %288 = add i64 %287, %285
  %289 = mul i64 %288, %29
  %290 = getelementptr i64, ptr %27, i64 %289
  %291 = getelementptr i8, ptr %290, i64 8
  %292 = load i64, ptr %291, align 8
  %293 = icmp slt i64 %292, 0
  %294 = select i1 %293, i64 %28, i64 0
  %295 = add i64 %294, %292
  %296 = mul i64 %295, %29
  %297 = getelementptr i64, ptr %27, i64 %296
  %298 = getelementptr i8, ptr %297, i64 8
  %299 = load i64, ptr %298, align 8
  store i64 %299, ptr %291, align 8
  %300 = icmp slt i64 %299, 0
  %301 = select i1 %300, i64 %28, i64 0
  %302 = add i64 %301, %299
  %303 = mul i64 %302, %29
  %304 = getelementptr i64, ptr %27, i64 %303
  %305 = getelementptr i8, ptr %304, i64 8
  %306 = load i64, ptr %305, align 8
  %307 = icmp eq i64 %306, %299
  br i1 %307, label %308, label %284
308:
  %309 = phi i64 [ %256, %255 ], [ %299, %284 ]
  tail call fastcc void @1(ptr null)
  %310 = icmp eq i64 %232, %309
  br i1 %310, label %243, label %233
311:
  %312 = phi i64 [ 0, %203 ], [ %244, %243 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %313 = sub nsw i64 %452, %312
  br label %354
314:
  %315 = phi i64 [ %121, %428 ], [ %355, %354 ]
  %316 = phi i64 [ %123, %428 ], [ %356, %354 ]
  %317 = icmp slt i64 %127, %316
  br i1 %317, label %120, label %318
318:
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
  br i1 %87, label %543, label %528
319:
  %320 = phi i64 [ %334, %319 ], [ %536, %535 ]
  %321 = icmp slt i64 %320, 0
  %322 = select i1 %321, i64 %28, i64 0
  %323 = add i64 %322, %320
  %324 = mul i64 %323, %29
  %325 = getelementptr i64, ptr %27, i64 %324
  %326 = getelementptr i8, ptr %325, i64 8
  %327 = load i64, ptr %326, align 8
  %328 = icmp slt i64 %327, 0
  %329 = select i1 %328, i64 %28, i64 0
  %330 = add i64 %329, %327
  %331 = mul i64 %330, %29
  %332 = getelementptr i64, ptr %27, i64 %331
  %333 = getelementptr i8, ptr %332, i64 8
  %334 = load i64, ptr %333, align 8
  store i64 %334, ptr %326, align 8
  %335 = icmp slt i64 %334, 0
  %336 = select i1 %335, i64 %28, i64 0
  %337 = add i64 %336, %334
  %338 = mul i64 %337, %29
  %339 = getelementptr i64, ptr %27, i64 %338
  %340 = getelementptr i8, ptr %339, i64 8
  %341 = load i64, ptr %340, align 8
  %342 = icmp eq i64 %341, %334
  br i1 %342, label %343, label %319
343:
  %344 = phi i64 [ %536, %535 ], [ %334, %319 ]
  tail call fastcc void @1(ptr null)
  %345 = icmp slt i64 %344, 0
  %346 = select i1 %345, i64 %28, i64 0
  %347 = add i64 %346, %344
  %348 = mul i64 %347, %29
  %349 = getelementptr i64, ptr %27, i64 %348
  %350 = getelementptr i8, ptr %349, i64 24
  %351 = load i64, ptr %350, align 8
  %352 = add nsw i64 %351, 1
  store i64 %352, ptr %350, align 8
  %353 = icmp eq i64 %28, %537
  br i1 %353, label %543, label %535
354:
  %355 = phi i64 [ %452, %156 ], [ %452, %128 ], [ %452, %495 ], [ %452, %133 ], [ %452, %185 ], [ %313, %311 ], [ %452, %163 ]
  %356 = phi i64 [ %162, %156 ], [ %451, %128 ], [ %451, %495 ], [ %451, %133 ], [ %451, %185 ], [ %451, %311 ], [ %451, %163 ]
  %357 = icmp sgt i64 %453, 1
  br i1 %357, label %450, label %314
358:
  %359 = phi i64 [ %46, %369 ], [ %368, %367 ]
  %360 = sub i64 %359, %365
  %361 = tail call i64 @llvm.smax.i64(i64 %360, i64 0)
  %362 = getelementptr i32, ptr %45, i64 %365
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %77, label %370, label %107
363:
  br label %364
364:
  %365 = phi i64 [ %46, %363 ], [ 0, %105 ]
  br i1 %72, label %366, label %367
366:
  br label %367
367:
  %368 = phi i64 [ 0, %366 ], [ %71, %364 ]
  br i1 %73, label %358, label %369
369:
  br label %358
370:
  %371 = phi i64 [ %372, %370 ], [ 0, %358 ]
  %372 = add nuw nsw i64 %371, 1
  %373 = mul i64 %371, %29
  %374 = getelementptr i64, ptr %27, i64 %373
  store i64 %106, ptr %374, align 8
  %375 = getelementptr i8, ptr %374, i64 8
  store i64 %371, ptr %375, align 8
  %376 = getelementptr i8, ptr %374, i64 16
  store i64 -1, ptr %376, align 8
  %377 = getelementptr i8, ptr %374, i64 24
  store i64 1, ptr %377, align 8
  %378 = getelementptr i8, ptr %374, i64 40
  %379 = icmp eq i64 %28, %372
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %378, i8 0, i64 16, i1 false)
  br i1 %379, label %107, label %370
380:
  %381 = phi i64 [ %385, %380 ], [ 0, %107 ]
  %382 = shl i64 %381, 2
  %383 = getelementptr i8, ptr %1229, i64 %382
  %384 = load i32, ptr %383, align 4
  %385 = add nuw nsw i64 %381, 1
  %386 = sext i32 %384 to i64
  %387 = icmp slt i32 %384, 0
  %388 = select i1 %387, i64 %38, i64 0
  %389 = add i64 %388, %386
  %390 = mul i64 %389, %39
  %391 = getelementptr i8, ptr %80, i64 %390
  store i8 0, ptr %391, align 1
  %392 = icmp eq i64 %1227, %385
  br i1 %392, label %108, label %380
393:
  %394 = phi i64 [ %395, %393 ], [ 0, %108 ]
  %395 = add nuw nsw i64 %394, 1
  %396 = load i32, ptr %1229, align 4
  %397 = sext i32 %396 to i64
  %398 = icmp slt i32 %396, 0
  %399 = select i1 %398, i64 %38, i64 0
  %400 = add i64 %399, %397
  %401 = mul i64 %400, %39
  %402 = getelementptr i8, ptr %37, i64 %401
  %403 = getelementptr i8, ptr %402, i64 %394
  %404 = trunc i64 %394 to i8
  store i8 %404, ptr %403, align 1
  %405 = icmp eq i64 %32, %395
  br i1 %405, label %109, label %393
406:
  %407 = sdiv i64 %126, %10
  %408 = srem i64 %126, %10
  %409 = xor i64 %408, %10
  %410 = icmp slt i64 %409, 0
  %411 = icmp ne i64 %408, 0
  %412 = and i1 %411, %410
  %413 = sext i1 %412 to i64
  %414 = add nsw i64 %407, %413
  %415 = freeze i64 %414
  %416 = icmp slt i64 %415, 0
  %417 = select i1 %416, i64 %3, i64 0
  %418 = getelementptr i64, ptr %2, i64 %415
  %419 = getelementptr i64, ptr %418, i64 %417
  %420 = icmp sgt i64 %409, -1
  %421 = icmp eq i64 %408, 0
  %422 = or i1 %421, %420
  %423 = zext i1 %422 to i64
  %424 = add nsw i64 %407, %423
  %425 = freeze i64 %424
  %426 = icmp slt i64 %425, 0
  %427 = select i1 %426, i64 %3, i64 0
  br label %428
428:
  %429 = phi i64 [ %425, %406 ], [ 1, %120 ]
  %430 = phi ptr [ %419, %406 ], [ %2, %120 ]
  %431 = phi i64 [ %427, %406 ], [ 0, %120 ]
  %432 = load i64, ptr %430, align 8
  %433 = getelementptr i64, ptr %2, i64 %429
  %434 = getelementptr i64, ptr %433, i64 %431
  %435 = load i64, ptr %434, align 8
  %436 = sub i64 %435, %432
  %437 = icmp slt i64 %436, 1
  br i1 %437, label %314, label %438
438:
  %439 = getelementptr i32, ptr %13, i64 %126
  %440 = getelementptr i32, ptr %11, i64 %126
  %441 = icmp slt i32 %125, 0
  %442 = select i1 %441, i64 %12, i64 0
  %443 = getelementptr i32, ptr %440, i64 %442
  %444 = select i1 %441, i64 %14, i64 0
  %445 = getelementptr i32, ptr %439, i64 %444
  %446 = select i1 %441, i64 %38, i64 0
  %447 = add i64 %446, %126
  %448 = mul i64 %447, %39
  %449 = getelementptr i8, ptr %37, i64 %448
  br label %450
450:
  %451 = phi i64 [ %123, %438 ], [ %356, %354 ]
  %452 = phi i64 [ %121, %438 ], [ %355, %354 ]
  %453 = phi i64 [ %436, %438 ], [ %455, %354 ]
  %454 = phi i64 [ %432, %438 ], [ %456, %354 ]
  %455 = add nsw i64 %453, -1
  %456 = add i64 %454, 1
  br i1 %84, label %457, label %487
457:
  %458 = phi i64 [ %494, %487 ], [ 0, %450 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %459 = icmp slt i64 %454, 0
  %460 = select i1 %459, i64 %5, i64 0
  %461 = getelementptr i32, ptr %4, i64 %454
  %462 = getelementptr i32, ptr %461, i64 %460
  %463 = load i32, ptr %462, align 4
  %464 = sext i32 %463 to i64
  %465 = icmp slt i32 %463, 0
  %466 = select i1 %85, i1 true, i1 %465
  br i1 %466, label %467, label %468
467:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %495
468:
  %469 = mul nsw i64 %10, %464
  %470 = select i1 %459, i64 %7, i64 0
  %471 = getelementptr i32, ptr %6, i64 %454
  %472 = getelementptr i32, ptr %471, i64 %470
  %473 = load i32, ptr %472, align 4
  tail call fastcc void @1(ptr null)
  %474 = sext i32 %473 to i64
  %475 = icmp slt i32 %473, 0
  %476 = select i1 %475, i64 %9, i64 0
  %477 = add i64 %476, %474
  %478 = icmp slt i64 %458, 0
  %479 = select i1 %478, i64 %10, i64 0
  %480 = mul i64 %477, %10
  %481 = getelementptr i32, ptr %8, i64 %480
  %482 = getelementptr i32, ptr %481, i64 %458
  %483 = getelementptr i32, ptr %482, i64 %479
  %484 = load i32, ptr %483, align 4
  tail call fastcc void @1(ptr null)
  %485 = sext i32 %484 to i64
  %486 = add nsw i64 %469, %485
  br label %495
487:
  %488 = srem i64 %126, %10
  %489 = xor i64 %488, %10
  %490 = icmp slt i64 %489, 0
  %491 = icmp ne i64 %488, 0
  %492 = and i1 %491, %490
  %493 = select i1 %492, i64 %10, i64 0
  %494 = add i64 %493, %488
  br label %457
495:
  %496 = phi i64 [ %464, %467 ], [ %486, %468 ]
  %497 = icmp slt i64 %496, 0
  br i1 %497, label %354, label %128
498:
  %499 = phi i64 [ 0, %149 ], [ %500, %498 ]
  %500 = add nuw nsw i64 %499, 1
  %501 = getelementptr i8, ptr %449, i64 %499
  %502 = load i8, ptr %501, align 1
  %503 = getelementptr i32, ptr %155, i64 %499
  %504 = load i32, ptr %503, align 4
  %505 = sext i32 %504 to i64
  %506 = icmp slt i32 %504, 0
  %507 = select i1 %506, i64 %39, i64 0
  %508 = getelementptr i8, ptr %144, i64 %507
  %509 = getelementptr i8, ptr %508, i64 %505
  store i8 %502, ptr %509, align 1
  %510 = icmp eq i64 %32, %500
  br i1 %510, label %156, label %498
511:
  %512 = phi i64 [ 0, %166 ], [ %513, %511 ]
  %513 = add nuw nsw i64 %512, 1
  %514 = getelementptr i32, ptr %172, i64 %512
  %515 = load i32, ptr %514, align 4
  %516 = sext i32 %515 to i64
  %517 = icmp slt i32 %515, 0
  %518 = select i1 %517, i64 %39, i64 0
  %519 = getelementptr i8, ptr %144, i64 %518
  %520 = getelementptr i8, ptr %519, i64 %516
  %521 = load i8, ptr %520, align 1
  %522 = getelementptr i8, ptr %449, i64 %512
  %523 = load i8, ptr %522, align 1
  %524 = zext i8 %523 to i64
  %525 = getelementptr i32, ptr %362, i64 %524
  %526 = zext i8 %521 to i32
  store i32 %526, ptr %525, align 4
  %527 = icmp eq i64 %32, %513
  br i1 %527, label %173, label %511
528:
  %529 = phi i64 [ %530, %528 ], [ 0, %318 ]
  %530 = add nuw nsw i64 %529, 1
  %531 = mul i64 %529, %29
  %532 = getelementptr i64, ptr %27, i64 %531
  %533 = getelementptr i8, ptr %532, i64 24
  store i64 0, ptr %533, align 8
  %534 = icmp eq i64 %28, %530
  br i1 %534, label %535, label %528
535:
  %536 = phi i64 [ %537, %343 ], [ 0, %528 ]
  %537 = add nuw nsw i64 %536, 1
  tail call fastcc void @0(ptr null)
  %538 = mul i64 %536, %29
  %539 = getelementptr i64, ptr %27, i64 %538
  %540 = getelementptr i8, ptr %539, i64 8
  %541 = load i64, ptr %540, align 8
  %542 = icmp eq i64 %541, %536
  br i1 %542, label %343, label %319
543:
  tail call fastcc void @1(ptr null)
  br label %544
544:
  store i64 0, ptr %58, align 8
  store i64 0, ptr %59, align 8
  store i64 0, ptr %60, align 8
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %545 = load i64, ptr %19, align 8
  %546 = load i64, ptr %66, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %88, align 8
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %547 = icmp sgt i64 %545, 3
  %548 = and i64 %545, 2
  %549 = icmp eq i64 %548, 0
  %550 = and i64 %545, 1
  %551 = icmp eq i64 %550, 0
  %552 = tail call i64 @llvm.usub.sat.i64(i64 %545, i64 12)
  %553 = icmp sgt i64 %552, 0
  %554 = shl nsw i64 %552, 3
  %555 = sub nsw i64 %545, %552
  %556 = add nsw i64 %555, -4
  %557 = shl i64 %556, 2
  %558 = and i64 %557, -8
  %559 = shl i64 %556, 3
  br label %560
560:
  %561 = phi i64 [ 0, %544 ], [ %566, %820 ]
  %562 = phi i64 [ 0, %544 ], [ %821, %820 ]
  %563 = phi i64 [ 0, %544 ], [ %586, %820 ]
  %564 = icmp eq i64 %561, %1228
  br i1 %564, label %935, label %565
565:
  %566 = add nuw i64 %561, 1
  %567 = getelementptr i32, ptr %1229, i64 %561
  %568 = load i32, ptr %567, align 4
  %569 = sext i32 %568 to i64
  br i1 %84, label %828, label %835
570:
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
  br label %933
571:
  store i64 0, ptr %58, align 8
  call fastcc void @4(ptr %58, ptr nonnull readonly %19, ptr readonly %20, i64 %829)
  %572 = load i64, ptr %58, align 8
  %573 = load i64, ptr %90, align 8
  %574 = icmp sgt i64 %572, %573
  br i1 %574, label %575, label %577
575:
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
  %576 = getelementptr i8, ptr %53, i64 24
  store i64 %572, ptr %576, align 8
  br label %933
577:
  br i1 %67, label %578, label %585
578:
  %579 = icmp slt i32 %568, 0
  %580 = select i1 %579, i64 %38, i64 0
  %581 = add i64 %580, %569
  %582 = mul i64 %581, %39
  %583 = getelementptr i8, ptr %37, i64 %582
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %59, align 8
  call fastcc void @5(ptr %59, ptr null, ptr readonly %583, i64 %91, ptr null, ptr %74, i64 %46, ptr null, ptr %76, i64 %46)
  %584 = load i64, ptr %59, align 8
  tail call fastcc void @1(ptr null)
  br label %585
585:
  %586 = phi i64 [ %584, %578 ], [ %563, %577 ]
  %587 = load i64, ptr %92, align 8
  %588 = shl nsw i64 %587, 3
  %589 = icmp eq i64 %587, 0
  br i1 %589, label %1264, label %846
590:
  br i1 %553, label %591, label %624
591:
  %592 = phi i64 [ %621, %591 ], [ 0, %590 ]
  %593 = phi i64 [ %622, %591 ], [ 0, %590 ]
  %594 = shl nsw i64 %593, 3
  %595 = add nsw i64 %594, %876
  %596 = add nsw i64 %594, %879
  %597 = inttoptr i64 %595 to ptr
  %598 = load <4 x i64>, ptr %597, align 8
  %599 = add i64 %595, 32
  %600 = inttoptr i64 %599 to ptr
  %601 = load <4 x i64>, ptr %600, align 8
  %602 = add i64 %595, 64
  %603 = inttoptr i64 %602 to ptr
  %604 = load <4 x i64>, ptr %603, align 8
  %605 = inttoptr i64 %596 to ptr
  %606 = load <4 x i64>, ptr %605, align 8
  %607 = add i64 %596, 32
  %608 = inttoptr i64 %607 to ptr
  %609 = load <4 x i64>, ptr %608, align 8
  %610 = add i64 %596, 64
  %611 = inttoptr i64 %610 to ptr
  %612 = load <4 x i64>, ptr %611, align 8
  %613 = icmp ne <4 x i64> %598, %606
  %614 = icmp ne <4 x i64> %601, %609
  %615 = or <4 x i1> %613, %614
  %616 = icmp ne <4 x i64> %604, %612
  %617 = or <4 x i1> %615, %616
  %618 = bitcast <4 x i1> %617 to i4
  %619 = icmp ne i4 %618, 0
  %620 = zext i1 %619 to i64
  %621 = or i64 %592, %620
  %622 = add nuw nsw i64 %593, 12
  %623 = icmp slt i64 %622, %552
  br i1 %623, label %591, label %624
624:
  %625 = phi i64 [ 0, %590 ], [ %621, %591 ]
  %626 = add nsw i64 %876, %554
  %627 = add nsw i64 %879, %554
  %628 = inttoptr i64 %626 to ptr
  %629 = load <4 x i64>, ptr %628, align 8
  %630 = add i64 %626, %558
  %631 = inttoptr i64 %630 to ptr
  %632 = load <4 x i64>, ptr %631, align 8
  %633 = add i64 %626, %559
  %634 = inttoptr i64 %633 to ptr
  %635 = load <4 x i64>, ptr %634, align 8
  %636 = inttoptr i64 %627 to ptr
  %637 = load <4 x i64>, ptr %636, align 8
  %638 = add i64 %627, %558
  %639 = inttoptr i64 %638 to ptr
  %640 = load <4 x i64>, ptr %639, align 8
  %641 = add i64 %627, %559
  %642 = inttoptr i64 %641 to ptr
  %643 = load <4 x i64>, ptr %642, align 8
  %644 = icmp ne <4 x i64> %629, %637
  %645 = icmp ne <4 x i64> %632, %640
  %646 = or <4 x i1> %644, %645
  %647 = icmp ne <4 x i64> %635, %643
  %648 = or <4 x i1> %646, %647
  %649 = bitcast <4 x i1> %648 to i4
  %650 = icmp ne i4 %649, 0
  %651 = zext i1 %650 to i64
  %652 = or i64 %625, %651
  br label %880
653:
  br i1 %549, label %662, label %654
654:
  %655 = inttoptr i64 %876 to ptr
  %656 = load <2 x i64>, ptr %655, align 8
  %657 = inttoptr i64 %879 to ptr
  %658 = load <2 x i64>, ptr %657, align 8
  %659 = icmp ne <2 x i64> %656, %658
  %660 = bitcast <2 x i1> %659 to i2
  %661 = zext i2 %660 to i64
  br label %662
662:
  %663 = phi i64 [ %661, %654 ], [ 0, %653 ]
  %664 = phi i64 [ 16, %654 ], [ 0, %653 ]
  br i1 %551, label %880, label %665
665:
  %666 = add i64 %664, %876
  %667 = inttoptr i64 %666 to ptr
  %668 = load i64, ptr %667, align 8
  %669 = add i64 %664, %879
  %670 = inttoptr i64 %669 to ptr
  %671 = load i64, ptr %670, align 8
  %672 = icmp ne i64 %668, %671
  %673 = zext i1 %672 to i64
  %674 = or i64 %663, %673
  br label %880
675:
  %676 = add nsw i64 %874, 1
  %677 = load i64, ptr %95, align 8
  %678 = shl i64 %677, 3
  %679 = add i64 %678, %876
  %680 = inttoptr i64 %679 to ptr
  %681 = load i64, ptr %680, align 8
  %682 = icmp eq i64 %681, 0
  br i1 %682, label %825, label %683
683:
  %684 = load i64, ptr %96, align 8
  %685 = shl nsw i64 %684, 3
  %686 = add nsw i64 %685, %876
  store i64 0, ptr %60, align 8
  call fastcc void @3(ptr %60, i64 %686, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %22)
  %687 = load i64, ptr %60, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %864, label %883, label %892
688:
  store i64 %546, ptr %889, align 8
  %689 = getelementptr i8, ptr %889, i64 8
  store i64 %884, ptr %689, align 8
  %690 = getelementptr i8, ptr %889, i64 16
  store i64 -1, ptr %690, align 8
  %691 = getelementptr i8, ptr %889, i64 24
  store i64 1, ptr %691, align 8
  %692 = getelementptr i8, ptr %889, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %692, i8 0, i64 16, i1 false)
  tail call fastcc void @0(ptr null)
  br label %721
693:
  %694 = getelementptr i8, ptr %889, i64 8
  %695 = load i64, ptr %694, align 8
  %696 = icmp eq i64 %695, %884
  tail call fastcc void @0(ptr null)
  br i1 %696, label %721, label %697
697:
  %698 = phi i64 [ %712, %697 ], [ %884, %693 ]
  %699 = icmp slt i64 %698, 0
  %700 = select i1 %699, i64 %28, i64 0
  %701 = add i64 %700, %698
  %702 = mul i64 %701, %29
  %703 = getelementptr i64, ptr %27, i64 %702
  %704 = getelementptr i8, ptr %703, i64 8
  %705 = load i64, ptr %704, align 8
  %706 = icmp slt i64 %705, 0
  %707 = select i1 %706, i64 %28, i64 0
  %708 = add i64 %707, %705
  %709 = mul i64 %708, %29
  %710 = getelementptr i64, ptr %27, i64 %709
  %711 = getelementptr i8, ptr %710, i64 8
  %712 = load i64, ptr %711, align 8
  store i64 %712, ptr %704, align 8
  %713 = icmp slt i64 %712, 0
  %714 = select i1 %713, i64 %28, i64 0
  %715 = add i64 %714, %712
  %716 = mul i64 %715, %29
  %717 = getelementptr i64, ptr %27, i64 %716
  %718 = getelementptr i8, ptr %717, i64 8
  %719 = load i64, ptr %718, align 8
  %720 = icmp eq i64 %719, %712
  br i1 %720, label %721, label %697
721:
  %722 = phi i64 [ %888, %688 ], [ %888, %693 ], [ %716, %697 ]
  %723 = phi i64 [ %884, %688 ], [ %884, %693 ], [ %712, %697 ]
  tail call fastcc void @1(ptr null)
  %724 = getelementptr i64, ptr %27, i64 %722
  %725 = getelementptr i8, ptr %724, i64 48
  %726 = load i64, ptr %725, align 8
  %727 = icmp eq i64 %726, 0
  br i1 %727, label %728, label %825
728:
  %729 = icmp eq i64 %681, 1
  %730 = getelementptr i8, ptr %724, i64 40
  %731 = load i64, ptr %730, align 8
  br i1 %729, label %732, label %737
732:
  %733 = getelementptr i8, ptr %724, i64 24
  %734 = load i64, ptr %733, align 8
  %735 = mul nsw i64 %734, %561
  %736 = icmp slt i64 %731, %735
  br i1 %736, label %825, label %737
737:
  %738 = icmp eq i64 %731, 0
  br i1 %738, label %739, label %750
739:
  %740 = getelementptr i8, ptr %724, i64 32
  store i64 %681, ptr %740, align 8
  %741 = load i64, ptr %88, align 8
  %742 = icmp slt i64 %741, 0
  %743 = select i1 %742, i64 %28, i64 0
  %744 = add i64 %743, %741
  %745 = mul i64 %744, %29
  %746 = getelementptr i64, ptr %27, i64 %745
  %747 = getelementptr i8, ptr %746, i64 56
  store i64 %723, ptr %747, align 8
  %748 = load i64, ptr %88, align 8
  %749 = add nsw i64 %748, 1
  store i64 %749, ptr %88, align 8
  br label %750
750:
  %751 = getelementptr i8, ptr %889, i64 16
  %752 = load i64, ptr %751, align 8
  %753 = icmp eq i64 %752, %569
  br i1 %753, label %757, label %754
754:
  store i64 %569, ptr %751, align 8
  %755 = load i64, ptr %730, align 8
  %756 = add nsw i64 %755, 1
  store i64 %756, ptr %730, align 8
  br label %757
757:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %758 = icmp slt i64 %874, -1
  %759 = select i1 %758, i64 %5, i64 0
  %760 = getelementptr i32, ptr %4, i64 %676
  %761 = getelementptr i32, ptr %760, i64 %759
  %762 = load i32, ptr %761, align 4
  %763 = sext i32 %762 to i64
  %764 = icmp slt i32 %762, 0
  %765 = select i1 %85, i1 true, i1 %764
  br i1 %765, label %766, label %767
766:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %911
767:
  %768 = mul nsw i64 %10, %763
  %769 = select i1 %758, i64 %7, i64 0
  %770 = getelementptr i32, ptr %6, i64 %676
  %771 = getelementptr i32, ptr %770, i64 %769
  %772 = load i32, ptr %771, align 4
  tail call fastcc void @1(ptr null)
  %773 = sext i32 %772 to i64
  %774 = icmp slt i32 %772, 0
  %775 = select i1 %774, i64 %9, i64 0
  %776 = add i64 %775, %773
  %777 = mul i64 %776, %10
  %778 = getelementptr i32, ptr %867, i64 %777
  %779 = load i32, ptr %778, align 4
  tail call fastcc void @1(ptr null)
  %780 = sext i32 %779 to i64
  %781 = add nsw i64 %768, %780
  br label %911
782:
  %783 = getelementptr i32, ptr %11, i64 %912
  %784 = load i32, ptr %783, align 4
  %785 = load i32, ptr %870, align 4
  %786 = icmp eq i32 %784, %785
  br i1 %786, label %787, label %793
787:
  %788 = getelementptr i32, ptr %13, i64 %912
  %789 = load i32, ptr %788, align 4
  %790 = load i32, ptr %872, align 4
  %791 = icmp eq i32 %789, %790
  %792 = zext i1 %791 to i64
  br label %793
793:
  %794 = phi i64 [ %792, %787 ], [ 0, %782 ], [ 0, %911 ]
  store i64 %794, ptr %725, align 8
  br label %825
795:
  %796 = icmp eq i64 %561, 0
  br i1 %796, label %797, label %799
797:
  %798 = load i64, ptr %88, align 8
  br label %799
799:
  %800 = phi i64 [ %798, %797 ], [ %562, %795 ]
  %801 = icmp slt i64 %800, 1
  br i1 %801, label %820, label %802
802:
  %803 = select i1 %796, i64 56, i64 64
  %804 = getelementptr i8, ptr %27, i64 %803
  br label %914
805:
  %806 = getelementptr i8, ptr %925, i64 48
  %807 = load i64, ptr %806, align 8
  %808 = icmp eq i64 %807, 0
  br i1 %808, label %809, label %817
809:
  %810 = icmp slt i64 %915, 0
  %811 = select i1 %810, i64 %28, i64 0
  %812 = add i64 %811, %915
  %813 = mul i64 %812, %29
  %814 = getelementptr i64, ptr %27, i64 %813
  %815 = getelementptr i8, ptr %814, i64 64
  store i64 %920, ptr %815, align 8
  %816 = add nsw i64 %915, 1
  br label %817
817:
  %818 = phi i64 [ %915, %805 ], [ %816, %809 ], [ %915, %914 ]
  %819 = icmp eq i64 %917, %800
  br i1 %819, label %820, label %914
820:
  %821 = phi i64 [ 0, %799 ], [ %818, %817 ]
  %822 = icmp ne i64 %821, 0
  %823 = select i1 %822, i1 true, i1 %97
  br i1 %823, label %560, label %824
824:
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
  br label %935
825:
  %826 = phi i64 [ %676, %675 ], [ %676, %793 ], [ %874, %880 ], [ %676, %721 ], [ %676, %732 ]
  %827 = icmp samesign ugt i64 %875, 1
  br i1 %827, label %873, label %795
828:
  %829 = phi i64 [ %843, %835 ], [ 0, %565 ]
  %830 = phi i64 [ %845, %835 ], [ 0, %565 ]
  %831 = load i64, ptr %89, align 8
  %832 = inttoptr i64 %831 to ptr
  %833 = load i64, ptr %832, align 8
  %834 = icmp eq i64 %833, 0
  br i1 %834, label %571, label %570
835:
  %836 = sdiv i64 %569, %10
  %837 = srem i64 %569, %10
  %838 = xor i64 %837, %10
  %839 = icmp slt i64 %838, 0
  %840 = icmp ne i64 %837, 0
  %841 = and i1 %840, %839
  %842 = sext i1 %841 to i64
  %843 = add nsw i64 %836, %842
  %844 = select i1 %841, i64 %10, i64 0
  %845 = add i64 %844, %837
  br label %828
846:
  %847 = mul nsw i64 %588, %572
  %848 = icmp sgt i64 %587, 0
  %849 = icmp sgt i64 %572, 0
  %850 = icmp slt i64 %847, 1
  %851 = xor i1 %848, %850
  %852 = and i1 %849, %851
  br i1 %852, label %853, label %795
853:
  %854 = getelementptr i32, ptr %13, i64 %569
  %855 = getelementptr i32, ptr %11, i64 %569
  %856 = getelementptr i32, ptr %8, i64 %830
  %857 = getelementptr i64, ptr %2, i64 %829
  %858 = icmp slt i64 %829, 0
  %859 = select i1 %858, i64 %3, i64 0
  %860 = getelementptr i64, ptr %857, i64 %859
  %861 = load i64, ptr %860, align 8
  %862 = add nsw i64 %861, -1
  %863 = load i64, ptr %93, align 8
  %864 = icmp slt i64 %586, 1
  %865 = icmp slt i64 %830, 0
  %866 = select i1 %865, i64 %10, i64 0
  %867 = getelementptr i32, ptr %856, i64 %866
  %868 = icmp slt i32 %568, 0
  %869 = select i1 %868, i64 %12, i64 0
  %870 = getelementptr i32, ptr %855, i64 %869
  %871 = select i1 %868, i64 %14, i64 0
  %872 = getelementptr i32, ptr %854, i64 %871
  br label %873
873:
  %874 = phi i64 [ %862, %853 ], [ %826, %825 ]
  %875 = phi i64 [ %572, %853 ], [ %877, %825 ]
  %876 = phi i64 [ %863, %853 ], [ %878, %825 ]
  %877 = add nsw i64 %875, -1
  %878 = add i64 %876, %588
  %879 = load i64, ptr %94, align 8
  br i1 %547, label %590, label %653
880:
  %881 = phi i64 [ %652, %624 ], [ %674, %665 ], [ %663, %662 ]
  %882 = icmp eq i64 %881, 0
  br i1 %882, label %825, label %675
883:
  %884 = phi i64 [ %687, %683 ], [ %909, %892 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %885 = icmp slt i64 %884, 0
  %886 = select i1 %885, i64 %28, i64 0
  %887 = add i64 %886, %884
  %888 = mul i64 %887, %29
  %889 = getelementptr i64, ptr %27, i64 %888
  %890 = load i64, ptr %889, align 8
  %891 = icmp eq i64 %890, %546
  br i1 %891, label %693, label %688
892:
  %893 = phi i64 [ %909, %892 ], [ %687, %683 ]
  %894 = phi i64 [ %895, %892 ], [ 0, %683 ]
  %895 = add nuw nsw i64 %894, 1
  %896 = getelementptr i32, ptr %76, i64 %894
  %897 = load i32, ptr %896, align 4
  %898 = sext i32 %897 to i64
  %899 = icmp slt i64 %893, 0
  %900 = select i1 %899, i64 %34, i64 0
  %901 = add i64 %900, %893
  %902 = icmp slt i32 %897, 0
  %903 = select i1 %902, i64 %35, i64 0
  %904 = mul i64 %901, %35
  %905 = getelementptr i32, ptr %33, i64 %904
  %906 = getelementptr i32, ptr %905, i64 %903
  %907 = getelementptr i32, ptr %906, i64 %898
  %908 = load i32, ptr %907, align 4
  %909 = sext i32 %908 to i64
  %910 = icmp eq i64 %586, %895
  br i1 %910, label %883, label %892
911:
  %912 = phi i64 [ %763, %766 ], [ %781, %767 ]
  %913 = icmp sgt i64 %912, -1
  br i1 %913, label %782, label %793
914:
  %915 = phi i64 [ %818, %817 ], [ 0, %802 ]
  %916 = phi i64 [ %917, %817 ], [ 0, %802 ]
  %917 = add nuw nsw i64 %916, 1
  %918 = mul i64 %916, %29
  %919 = getelementptr i64, ptr %804, i64 %918
  %920 = load i64, ptr %919, align 8
  %921 = icmp slt i64 %920, 0
  %922 = select i1 %921, i64 %28, i64 0
  %923 = add i64 %922, %920
  %924 = mul i64 %923, %29
  %925 = getelementptr i64, ptr %27, i64 %924
  %926 = getelementptr i8, ptr %925, i64 40
  %927 = load i64, ptr %926, align 8
  %928 = getelementptr i8, ptr %925, i64 24
  %929 = load i64, ptr %928, align 8
  %930 = mul nsw i64 %929, %566
  %931 = icmp eq i64 %927, %930
  br i1 %931, label %805, label %817
932:
  ret void
933:
  %934 = phi i64 [ -1, %570 ], [ -2, %575 ]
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %934, ptr %0, align 8
  br label %932
935:
  %936 = phi i64 [ 0, %824 ], [ %562, %560 ]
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
  store i64 %936, ptr %98, align 8
  tail call fastcc void @1(ptr null)
  %937 = load i64, ptr %98, align 8
  %938 = icmp eq i64 %937, 0
  br i1 %938, label %939, label %1204
939:
  %940 = load i64, ptr %88, align 8
  %941 = icmp slt i64 %940, 1
  br i1 %941, label %1198, label %1265
942:
  %943 = getelementptr i8, ptr %1277, i64 48
  %944 = load i64, ptr %943, align 8
  %945 = icmp eq i64 %944, 0
  br label %946
946:
  %947 = phi i1 [ %945, %942 ], [ false, %1265 ]
  %948 = or i1 %1266, %947
  %949 = icmp eq i64 %940, %1268
  br i1 %949, label %950, label %1265
950:
  br i1 %948, label %951, label %1198
951:
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %55, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %57, align 8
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %952 = load i64, ptr %19, align 8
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %953 = icmp sgt i64 %952, 3
  %954 = and i64 %952, 2
  %955 = icmp eq i64 %954, 0
  %956 = and i64 %952, 1
  %957 = icmp eq i64 %956, 0
  %958 = tail call i64 @llvm.usub.sat.i64(i64 %952, i64 12)
  %959 = icmp sgt i64 %958, 0
  %960 = shl nsw i64 %958, 3
  %961 = sub nsw i64 %952, %958
  %962 = add nsw i64 %961, -4
  %963 = shl i64 %962, 2
  %964 = and i64 %963, -8
  %965 = shl i64 %962, 3
  br label %1094
966:
  %967 = icmp slt i32 %1099, 0
  %968 = select i1 %967, i64 %38, i64 0
  %969 = add i64 %968, %1100
  %970 = mul i64 %969, %39
  %971 = getelementptr i8, ptr %37, i64 %970
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %56, align 8
  call fastcc void @5(ptr %56, ptr null, ptr readonly %971, i64 %91, ptr null, ptr %74, i64 %46, ptr null, ptr %76, i64 %46)
  %972 = load i64, ptr %56, align 8
  tail call fastcc void @1(ptr null)
  br label %973
973:
  %974 = phi i64 [ %972, %966 ], [ %1095, %1101 ]
  %975 = load i64, ptr %92, align 8
  %976 = shl nsw i64 %975, 3
  %977 = icmp eq i64 %975, 0
  br i1 %977, label %1281, label %1113
978:
  %979 = load i64, ptr %94, align 8
  br i1 %953, label %980, label %1043
980:
  br i1 %959, label %981, label %1014
981:
  %982 = phi i64 [ %1011, %981 ], [ 0, %980 ]
  %983 = phi i64 [ %1012, %981 ], [ 0, %980 ]
  %984 = shl nsw i64 %983, 3
  %985 = add nsw i64 %984, %1126
  %986 = add nsw i64 %984, %979
  %987 = inttoptr i64 %985 to ptr
  %988 = load <4 x i64>, ptr %987, align 8
  %989 = add i64 %985, 32
  %990 = inttoptr i64 %989 to ptr
  %991 = load <4 x i64>, ptr %990, align 8
  %992 = add i64 %985, 64
  %993 = inttoptr i64 %992 to ptr
  %994 = load <4 x i64>, ptr %993, align 8
  %995 = inttoptr i64 %986 to ptr
  %996 = load <4 x i64>, ptr %995, align 8
  %997 = add i64 %986, 32
  %998 = inttoptr i64 %997 to ptr
  %999 = load <4 x i64>, ptr %998, align 8
  %1000 = add i64 %986, 64
  %1001 = inttoptr i64 %1000 to ptr
  %1002 = load <4 x i64>, ptr %1001, align 8
  %1003 = icmp ne <4 x i64> %988, %996
  %1004 = icmp ne <4 x i64> %991, %999
  %1005 = or <4 x i1> %1003, %1004
  %1006 = icmp ne <4 x i64> %994, %1002
  %1007 = or <4 x i1> %1005, %1006
  %1008 = bitcast <4 x i1> %1007 to i4
  %1009 = icmp ne i4 %1008, 0
  %1010 = zext i1 %1009 to i64
  %1011 = or i64 %982, %1010
  %1012 = add nuw nsw i64 %983, 12
  %1013 = icmp slt i64 %1012, %958
  br i1 %1013, label %981, label %1014
1014:
  %1015 = phi i64 [ 0, %980 ], [ %1011, %981 ]
  %1016 = add nsw i64 %1126, %960
  %1017 = add nsw i64 %979, %960
  %1018 = inttoptr i64 %1016 to ptr
  %1019 = load <4 x i64>, ptr %1018, align 8
  %1020 = add i64 %1016, %964
  %1021 = inttoptr i64 %1020 to ptr
  %1022 = load <4 x i64>, ptr %1021, align 8
  %1023 = add i64 %1016, %965
  %1024 = inttoptr i64 %1023 to ptr
  %1025 = load <4 x i64>, ptr %1024, align 8
  %1026 = inttoptr i64 %1017 to ptr
  %1027 = load <4 x i64>, ptr %1026, align 8
  %1028 = add i64 %1017, %964
  %1029 = inttoptr i64 %1028 to ptr
  %1030 = load <4 x i64>, ptr %1029, align 8
  %1031 = add i64 %1017, %965
  %1032 = inttoptr i64 %1031 to ptr
  %1033 = load <4 x i64>, ptr %1032, align 8
  %1034 = icmp ne <4 x i64> %1019, %1027
  %1035 = icmp ne <4 x i64> %1022, %1030
  %1036 = or <4 x i1> %1034, %1035
  %1037 = icmp ne <4 x i64> %1025, %1033
  %1038 = or <4 x i1> %1036, %1037
  %1039 = bitcast <4 x i1> %1038 to i4
  %1040 = icmp ne i4 %1039, 0
  %1041 = zext i1 %1040 to i64
  %1042 = or i64 %1015, %1041
  br label %1135
1043:
  br i1 %955, label %1052, label %1044
1044:
  %1045 = inttoptr i64 %1126 to ptr
  %1046 = load <2 x i64>, ptr %1045, align 8
  %1047 = inttoptr i64 %979 to ptr
  %1048 = load <2 x i64>, ptr %1047, align 8
  %1049 = icmp ne <2 x i64> %1046, %1048
  %1050 = bitcast <2 x i1> %1049 to i2
  %1051 = zext i2 %1050 to i64
  br label %1052
1052:
  %1053 = phi i64 [ %1051, %1044 ], [ 0, %1043 ]
  %1054 = phi i64 [ 16, %1044 ], [ 0, %1043 ]
  br i1 %957, label %1135, label %1055
1055:
  %1056 = add i64 %1054, %1126
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load i64, ptr %1057, align 8
  %1059 = add i64 %1054, %979
  %1060 = inttoptr i64 %1059 to ptr
  %1061 = load i64, ptr %1060, align 8
  %1062 = icmp ne i64 %1058, %1061
  %1063 = zext i1 %1062 to i64
  %1064 = or i64 %1053, %1063
  br label %1135
1065:
  %1066 = load i64, ptr %96, align 8
  %1067 = shl nsw i64 %1066, 3
  %1068 = add nsw i64 %1067, %1126
  store i64 0, ptr %57, align 8
  call fastcc void @3(ptr %57, i64 %1068, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %22)
  %1069 = load i64, ptr %57, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1122, label %1138, label %1148
1070:
  %1071 = phi i1 [ %1197, %1191 ], [ %1124, %1135 ], [ %1124, %1123 ]
  %1072 = icmp samesign ugt i64 %1125, 1
  br i1 %1072, label %1123, label %1073
1073:
  %1074 = select i1 %1071, i32 -1, i32 %50
  %1075 = icmp slt i32 %1099, 0
  %1076 = select i1 %1075, i64 %12, i64 0
  %1077 = getelementptr i32, ptr %11, i64 %1076
  %1078 = getelementptr i32, ptr %1077, i64 %1100
  store i32 %1074, ptr %1078, align 4
  br i1 %1071, label %1092, label %1084
1079:
  %1080 = icmp slt i32 %1099, 0
  %1081 = select i1 %1080, i64 %12, i64 0
  %1082 = getelementptr i32, ptr %11, i64 %1081
  %1083 = getelementptr i32, ptr %1082, i64 %1100
  store i32 %50, ptr %1083, align 4
  br label %1084
1084:
  %1085 = load i64, ptr %100, align 8
  %1086 = icmp slt i64 %1085, 0
  %1087 = select i1 %1086, i64 %52, i64 0
  %1088 = getelementptr i32, ptr %51, i64 %1085
  %1089 = getelementptr i32, ptr %1088, i64 %1087
  store i32 %1099, ptr %1089, align 4
  %1090 = load i64, ptr %100, align 8
  %1091 = add nsw i64 %1090, 1
  store i64 %1091, ptr %100, align 8
  br label %1092
1092:
  %1093 = icmp eq i64 %1227, %1097
  br i1 %1093, label %1282, label %1094
1094:
  %1095 = phi i64 [ 0, %951 ], [ %974, %1092 ]
  %1096 = phi i64 [ 0, %951 ], [ %1097, %1092 ]
  %1097 = add nuw nsw i64 %1096, 1
  %1098 = getelementptr i32, ptr %1229, i64 %1096
  %1099 = load i32, ptr %1098, align 4
  %1100 = sext i32 %1099 to i64
  br i1 %84, label %1101, label %1104
1101:
  %1102 = phi i64 [ %1112, %1104 ], [ 0, %1094 ]
  store i64 0, ptr %55, align 8
  call fastcc void @4(ptr %55, ptr nonnull readonly %19, ptr readonly %20, i64 %1102)
  %1103 = load i64, ptr %55, align 8
  br i1 %67, label %966, label %973
1104:
  %1105 = sdiv i64 %1100, %10
  %1106 = srem i64 %1100, %10
  %1107 = xor i64 %1106, %10
  %1108 = icmp slt i64 %1107, 0
  %1109 = icmp ne i64 %1106, 0
  %1110 = and i1 %1109, %1108
  %1111 = sext i1 %1110 to i64
  %1112 = add nsw i64 %1105, %1111
  br label %1101
1113:
  %1114 = mul nsw i64 %976, %1103
  %1115 = icmp sgt i64 %975, 0
  %1116 = icmp sgt i64 %1103, 0
  %1117 = icmp slt i64 %1114, 1
  %1118 = xor i1 %1115, %1117
  %1119 = select i1 %1118, i1 %1116, i1 false
  br i1 %1119, label %1120, label %1079
1120:
  %1121 = load i64, ptr %93, align 8
  %1122 = icmp slt i64 %974, 1
  br label %1123
1123:
  %1124 = phi i1 [ false, %1120 ], [ %1071, %1070 ]
  %1125 = phi i64 [ %1103, %1120 ], [ %1127, %1070 ]
  %1126 = phi i64 [ %1121, %1120 ], [ %1128, %1070 ]
  %1127 = add nsw i64 %1125, -1
  %1128 = add i64 %1126, %976
  %1129 = load i64, ptr %95, align 8
  %1130 = shl i64 %1129, 3
  %1131 = add i64 %1130, %1126
  %1132 = inttoptr i64 %1131 to ptr
  %1133 = load i64, ptr %1132, align 8
  %1134 = icmp eq i64 %1133, 2
  br i1 %1134, label %978, label %1070
1135:
  %1136 = phi i64 [ %1042, %1014 ], [ %1064, %1055 ], [ %1053, %1052 ]
  %1137 = icmp eq i64 %1136, 0
  br i1 %1137, label %1070, label %1065
1138:
  %1139 = phi i64 [ %1069, %1065 ], [ %1165, %1148 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1140 = icmp slt i64 %1139, 0
  %1141 = select i1 %1140, i64 %28, i64 0
  %1142 = add i64 %1141, %1139
  %1143 = mul i64 %1142, %29
  %1144 = getelementptr i64, ptr %27, i64 %1143
  %1145 = getelementptr i8, ptr %1144, i64 8
  %1146 = load i64, ptr %1145, align 8
  %1147 = icmp eq i64 %1146, %1139
  br i1 %1147, label %1191, label %1167
1148:
  %1149 = phi i64 [ %1165, %1148 ], [ %1069, %1065 ]
  %1150 = phi i64 [ %1151, %1148 ], [ 0, %1065 ]
  %1151 = add nuw nsw i64 %1150, 1
  %1152 = getelementptr i32, ptr %76, i64 %1150
  %1153 = load i32, ptr %1152, align 4
  %1154 = sext i32 %1153 to i64
  %1155 = icmp slt i64 %1149, 0
  %1156 = select i1 %1155, i64 %34, i64 0
  %1157 = add i64 %1156, %1149
  %1158 = icmp slt i32 %1153, 0
  %1159 = select i1 %1158, i64 %35, i64 0
  %1160 = mul i64 %1157, %35
  %1161 = getelementptr i32, ptr %33, i64 %1160
  %1162 = getelementptr i32, ptr %1161, i64 %1159
  %1163 = getelementptr i32, ptr %1162, i64 %1154
  %1164 = load i32, ptr %1163, align 4
  %1165 = sext i32 %1164 to i64
  %1166 = icmp eq i64 %974, %1151
  br i1 %1166, label %1138, label %1148
1167:
  %1168 = phi i64 [ %1182, %1167 ], [ %1139, %1138 ]
  %1169 = icmp slt i64 %1168, 0
  %1170 = select i1 %1169, i64 %28, i64 0
  %1171 = add i64 %1170, %1168
  %1172 = mul i64 %1171, %29
  %1173 = getelementptr i64, ptr %27, i64 %1172
  %1174 = getelementptr i8, ptr %1173, i64 8
  %1175 = load i64, ptr %1174, align 8
  %1176 = icmp slt i64 %1175, 0
  %1177 = select i1 %1176, i64 %28, i64 0
  %1178 = add i64 %1177, %1175
  %1179 = mul i64 %1178, %29
  %1180 = getelementptr i64, ptr %27, i64 %1179
  %1181 = getelementptr i8, ptr %1180, i64 8
  %1182 = load i64, ptr %1181, align 8
  store i64 %1182, ptr %1174, align 8
  %1183 = icmp slt i64 %1182, 0
  %1184 = select i1 %1183, i64 %28, i64 0
  %1185 = add i64 %1184, %1182
  %1186 = mul i64 %1185, %29
  %1187 = getelementptr i64, ptr %27, i64 %1186
  %1188 = getelementptr i8, ptr %1187, i64 8
  %1189 = load i64, ptr %1188, align 8
  %1190 = icmp eq i64 %1189, %1182
  br i1 %1190, label %1191, label %1167
1191:
  %1192 = phi i64 [ %1143, %1138 ], [ %1186, %1167 ]
  tail call fastcc void @1(ptr null)
  %1193 = getelementptr i64, ptr %27, i64 %1192
  %1194 = getelementptr i8, ptr %1193, i64 48
  %1195 = load i64, ptr %1194, align 8
  %1196 = icmp eq i64 %1195, 0
  %1197 = or i1 %1124, %1196
  br label %1070
1198:
  %1199 = load i64, ptr %99, align 8
  %1200 = add nsw i64 %1199, 1
  store i64 %1200, ptr %99, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1201 = tail call i64 @llvm.smax.i64(i64 %1227, i64 1)
  br label %1283
1202:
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
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %932
1203:
  tail call fastcc void @1(ptr null)
  br label %1204
1204:
  tail call fastcc void @1(ptr null)
  %1205 = icmp sgt i64 %1208, 1
  br i1 %1205, label %1206, label %1202
1206:
  %1207 = phi i64 [ %62, %65 ], [ %1210, %1204 ]
  %1208 = phi i64 [ %63, %65 ], [ %1209, %1204 ]
  %1209 = add nsw i64 %1208, -1
  %1210 = add i64 %1207, 1
  store i64 %1207, ptr %53, align 8
  %1211 = icmp slt i64 %1207, -1
  %1212 = select i1 %1211, i64 %18, i64 0
  %1213 = getelementptr i64, ptr %17, i64 %1207
  %1214 = getelementptr i8, ptr %1213, i64 8
  %1215 = getelementptr i64, ptr %1214, i64 %1212
  %1216 = load i64, ptr %1215, align 8
  %1217 = icmp slt i64 %1207, 0
  %1218 = select i1 %1217, i64 %18, i64 0
  %1219 = getelementptr i64, ptr %1213, i64 %1218
  %1220 = load i64, ptr %1219, align 8
  %1221 = icmp slt i64 %1220, 0
  %1222 = select i1 %1221, i64 %16, i64 0
  %1223 = add i64 %1222, %1220
  %1224 = icmp slt i64 %1223, 0
  br i1 %1224, label %1231, label %1232
1225:
  %1226 = phi i64 [ %16, %1246 ], [ %1244, %1243 ]
  %1227 = sub i64 %1226, %1237
  %1228 = tail call i64 @llvm.smax.i64(i64 %1227, i64 0)
  %1229 = getelementptr i32, ptr %15, i64 %1237
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1230 = icmp sgt i64 %1227, 0
  br i1 %1230, label %1247, label %1203
1231:
  br label %1232
1232:
  %1233 = phi i64 [ 0, %1231 ], [ %1223, %1206 ]
  %1234 = icmp slt i64 %1223, %16
  br i1 %1234, label %1236, label %1235
1235:
  br label %1236
1236:
  %1237 = phi i64 [ %16, %1235 ], [ %1233, %1232 ]
  %1238 = icmp slt i64 %1216, 0
  %1239 = select i1 %1238, i64 %16, i64 0
  %1240 = add i64 %1239, %1216
  %1241 = icmp slt i64 %1240, 0
  br i1 %1241, label %1242, label %1243
1242:
  br label %1243
1243:
  %1244 = phi i64 [ 0, %1242 ], [ %1240, %1236 ]
  %1245 = icmp slt i64 %1240, %16
  br i1 %1245, label %1225, label %1246
1246:
  br label %1225
1247:
  %1248 = phi i1 [ %1262, %1247 ], [ false, %1225 ]
  %1249 = phi i64 [ %1253, %1247 ], [ 0, %1225 ]
  %1250 = shl i64 %1249, 2
  %1251 = getelementptr i8, ptr %1229, i64 %1250
  %1252 = load i32, ptr %1251, align 4
  %1253 = add nuw nsw i64 %1249, 1
  %1254 = sext i32 %1252 to i64
  %1255 = icmp slt i32 %1252, 0
  %1256 = select i1 %1255, i64 %48, i64 0
  %1257 = getelementptr i8, ptr %47, i64 %1254
  %1258 = getelementptr i8, ptr %1257, i64 %1256
  %1259 = load i8, ptr %1258, align 1
  %1260 = and i8 %1259, 4
  %1261 = icmp ne i8 %1260, 0
  %1262 = or i1 %1248, %1261
  %1263 = icmp eq i64 %1253, %1227
  br i1 %1263, label %101, label %1247
1264:
  store ptr null, ptr %1, align 8
  br label %932
1265:
  %1266 = phi i1 [ %948, %946 ], [ false, %939 ]
  %1267 = phi i64 [ %1268, %946 ], [ 0, %939 ]
  %1268 = add nuw nsw i64 %1267, 1
  %1269 = mul i64 %1267, %29
  %1270 = getelementptr i64, ptr %27, i64 %1269
  %1271 = getelementptr i8, ptr %1270, i64 56
  %1272 = load i64, ptr %1271, align 8
  %1273 = icmp slt i64 %1272, 0
  %1274 = select i1 %1273, i64 %28, i64 0
  %1275 = add i64 %1274, %1272
  %1276 = mul i64 %1275, %29
  %1277 = getelementptr i64, ptr %27, i64 %1276
  %1278 = getelementptr i8, ptr %1277, i64 32
  %1279 = load i64, ptr %1278, align 8
  %1280 = icmp eq i64 %1279, 2
  br i1 %1280, label %942, label %946
1281:
  tail call fastcc void @1(ptr null)
  store ptr null, ptr %1, align 8
  br label %932
1282:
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
  br label %1203
1283:
  %1284 = phi i64 [ %1288, %1283 ], [ 0, %1198 ]
  %1285 = shl i64 %1284, 2
  %1286 = getelementptr i8, ptr %1229, i64 %1285
  %1287 = load i32, ptr %1286, align 4
  %1288 = add nuw nsw i64 %1284, 1
  %1289 = sext i32 %1287 to i64
  %1290 = icmp slt i32 %1287, 0
  %1291 = select i1 %1290, i64 %48, i64 0
  %1292 = getelementptr i8, ptr %47, i64 %1289
  %1293 = getelementptr i8, ptr %1292, i64 %1291
  %1294 = load i8, ptr %1293, align 1
  %1295 = or i8 %1294, 16
  store i8 %1295, ptr %1293, align 1
  %1296 = load i64, ptr %99, align 8
  %1297 = select i1 %1290, i64 %12, i64 0
  %1298 = getelementptr i32, ptr %11, i64 %1289
  %1299 = getelementptr i32, ptr %1298, i64 %1297
  %1300 = trunc i64 %1296 to i32
  %1301 = xor i32 %1300, -1
  store i32 %1301, ptr %1299, align 4
  %1302 = icmp eq i64 %1288, %1201
  br i1 %1302, label %1204, label %1283
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, ptr %2, i64 %3, i64 %4, ptr %5, i64 %6, i64 %7) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %9 = icmp slt i64 %4, 1
  br i1 %9, label %10, label %67
10:
  %11 = phi i64 [ 0, %8 ], [ %78, %67 ]
  %12 = add nsw i64 %6, -1
  %13 = and i64 %11, %12
  %14 = icmp slt i64 %13, 0
  %15 = select i1 %14, i64 %6, i64 0
  %16 = getelementptr i64, ptr %5, i64 %13
  %17 = getelementptr i64, ptr %16, i64 %15
  %18 = load i64, ptr %17, align 8
  %19 = icmp eq i64 %18, 0
  br i1 %19, label %47, label %20
20:
  %21 = phi i64 [ %40, %38 ], [ %13, %10 ]
  %22 = icmp slt i64 %21, 0
  %23 = select i1 %22, i64 %6, i64 0
  %24 = getelementptr i64, ptr %5, i64 %21
  %25 = getelementptr i64, ptr %24, i64 %23
  %26 = load i64, ptr %25, align 8
  %27 = add nsw i64 %26, -1
  br i1 %9, label %37, label %28
28:
  %29 = icmp sgt i64 %26, 0
  %30 = select i1 %29, i64 0, i64 %3
  %31 = add i64 %30, %27
  %32 = mul i64 %31, %4
  %33 = getelementptr i64, ptr %2, i64 %32
  br label %80
34:
  br i1 %91, label %37, label %38
35:
  %36 = phi i64 [ %7, %60 ], [ -1, %59 ], [ %27, %37 ]
  tail call fastcc void @1(ptr null)
  store i64 %36, ptr %0, align 8
  ret void
37:
  tail call fastcc void @1(ptr null)
  br label %35
38:
  %39 = add nsw i64 %21, 1
  %40 = and i64 %39, %12
  %41 = icmp slt i64 %40, 0
  %42 = select i1 %41, i64 %6, i64 0
  %43 = getelementptr i64, ptr %5, i64 %40
  %44 = getelementptr i64, ptr %43, i64 %42
  %45 = load i64, ptr %44, align 8
  %46 = icmp eq i64 %45, 0
  br i1 %46, label %49, label %20
47:
  %48 = icmp eq i64 %7, %3
  br i1 %48, label %59, label %51
49:
  %50 = icmp eq i64 %7, %3
  br i1 %50, label %59, label %52
51:
  br i1 %9, label %60, label %52
52:
  %53 = phi i64 [ %13, %51 ], [ %40, %49 ]
  %54 = icmp slt i64 %7, 0
  %55 = select i1 %54, i64 %3, i64 0
  %56 = add i64 %55, %7
  %57 = mul i64 %56, %4
  %58 = getelementptr i64, ptr %2, i64 %57
  br label %93
59:
  tail call fastcc void @1(ptr null)
  br label %35
60:
  %61 = phi i64 [ %13, %51 ], [ %53, %93 ]
  tail call fastcc void @1(ptr null)
  %62 = add nsw i64 %7, 1
  %63 = icmp slt i64 %61, 0
  %64 = select i1 %63, i64 %6, i64 0
  %65 = getelementptr i64, ptr %5, i64 %61
  %66 = getelementptr i64, ptr %65, i64 %64
  store i64 %62, ptr %66, align 8
  br label %35
67:
  %68 = phi i64 [ %78, %67 ], [ 0, %8 ]
  %69 = phi i64 [ %70, %67 ], [ 0, %8 ]
  %70 = add nuw nsw i64 %69, 1
  %71 = shl i64 %69, 3
  %72 = add i64 %71, %1
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = xor i64 %74, %68
  %76 = mul i64 %75, -7046029254386353131
  %77 = lshr i64 %76, 29
  %78 = xor i64 %77, %76
  %79 = icmp eq i64 %4, %70
  br i1 %79, label %10, label %67
80:
  %81 = phi i1 [ true, %28 ], [ %91, %80 ]
  %82 = phi i64 [ 0, %28 ], [ %83, %80 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = getelementptr i64, ptr %33, i64 %82
  %85 = load i64, ptr %84, align 8
  %86 = shl i64 %82, 3
  %87 = add i64 %86, %1
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = icmp eq i64 %85, %89
  %91 = and i1 %81, %90
  %92 = icmp eq i64 %4, %83
  br i1 %92, label %34, label %80
93:
  %94 = phi i64 [ 0, %52 ], [ %95, %93 ]
  %95 = add nuw nsw i64 %94, 1
  %96 = shl i64 %94, 3
  %97 = add i64 %96, %1
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = getelementptr i64, ptr %58, i64 %94
  store i64 %99, ptr %100, align 8
  %101 = icmp eq i64 %4, %95
  br i1 %101, label %60, label %93
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %5 = getelementptr i8, ptr %1, i64 64
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl nsw i64 %3, 3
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
  %19 = inttoptr i64 %17 to ptr
  %20 = load <4 x i64>, ptr %19, align 8
  %21 = inttoptr i64 %18 to ptr
  store <4 x i64> %20, ptr %21, align 8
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
  %33 = inttoptr i64 %31 to ptr
  %34 = load <2 x i64>, ptr %33, align 8
  %35 = inttoptr i64 %32 to ptr
  store <2 x i64> %34, ptr %35, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %303, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %303
48:
  %49 = load i64, ptr %1, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %50 = getelementptr i8, ptr %2, i64 136
  %51 = load i64, ptr %50, align 8
  %52 = shl nsw i64 %49, 3
  %53 = add nsw i64 %51, %52
  %54 = load i64, ptr %319, align 8
  %55 = load i64, ptr %11, align 8
  %56 = getelementptr i8, ptr %2, i64 128
  %57 = load i64, ptr %56, align 8
  %58 = inttoptr i64 %54 to ptr
  %59 = tail call i64 %58(i64 %55, i64 %51, i64 %57)
  %60 = icmp slt i64 %318, 1
  br i1 %60, label %301, label %61
61:
  %62 = getelementptr i8, ptr %2, i64 48
  %63 = icmp sgt i64 %49, 3
  %64 = and i64 %49, 2
  %65 = icmp eq i64 %64, 0
  %66 = and i64 %49, 1
  %67 = icmp eq i64 %66, 0
  %68 = tail call i64 @llvm.usub.sat.i64(i64 %49, i64 12)
  %69 = icmp sgt i64 %68, 0
  %70 = shl nsw i64 %68, 3
  %71 = sub nsw i64 %49, %68
  %72 = add nsw i64 %71, -4
  %73 = shl i64 %72, 2
  %74 = and i64 %73, -8
  %75 = shl i64 %72, 3
  %76 = inttoptr i64 %53 to ptr
  %77 = inttoptr i64 %51 to ptr
  %78 = add nsw i64 %53, %70
  %79 = add nsw i64 %51, %70
  %80 = inttoptr i64 %78 to ptr
  %81 = add i64 %78, %74
  %82 = inttoptr i64 %81 to ptr
  %83 = add i64 %78, %75
  %84 = inttoptr i64 %83 to ptr
  %85 = inttoptr i64 %79 to ptr
  %86 = add i64 %74, %79
  %87 = inttoptr i64 %86 to ptr
  %88 = add i64 %79, %75
  %89 = inttoptr i64 %88 to ptr
  br label %287
90:
  br i1 %69, label %91, label %124
91:
  %92 = phi i64 [ %122, %91 ], [ 0, %90 ]
  %93 = phi i64 [ %121, %91 ], [ 0, %90 ]
  %94 = shl nsw i64 %92, 3
  %95 = add nsw i64 %94, %293
  %96 = add nsw i64 %94, %294
  %97 = inttoptr i64 %95 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %95, 32
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = add i64 %95, 64
  %103 = inttoptr i64 %102 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %96 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = add i64 %96, 32
  %108 = inttoptr i64 %107 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = add i64 %96, 64
  %111 = inttoptr i64 %110 to ptr
  %112 = load <4 x i64>, ptr %111, align 8
  %113 = icmp ne <4 x i64> %98, %106
  %114 = icmp ne <4 x i64> %101, %109
  %115 = or <4 x i1> %113, %114
  %116 = icmp ne <4 x i64> %104, %112
  %117 = or <4 x i1> %115, %116
  %118 = bitcast <4 x i1> %117 to i4
  %119 = icmp ne i4 %118, 0
  %120 = zext i1 %119 to i64
  %121 = or i64 %93, %120
  %122 = add nuw nsw i64 %92, 12
  %123 = icmp slt i64 %122, %68
  br i1 %123, label %91, label %124
124:
  %125 = phi i64 [ 0, %90 ], [ %121, %91 ]
  %126 = add nsw i64 %293, %70
  %127 = add nsw i64 %294, %70
  %128 = inttoptr i64 %126 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %126, %74
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = add i64 %126, %75
  %134 = inttoptr i64 %133 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = inttoptr i64 %127 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = add i64 %127, %74
  %139 = inttoptr i64 %138 to ptr
  %140 = load <4 x i64>, ptr %139, align 8
  %141 = add i64 %127, %75
  %142 = inttoptr i64 %141 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = icmp ne <4 x i64> %129, %137
  %145 = icmp ne <4 x i64> %132, %140
  %146 = or <4 x i1> %144, %145
  %147 = icmp ne <4 x i64> %135, %143
  %148 = or <4 x i1> %146, %147
  %149 = bitcast <4 x i1> %148 to i4
  %150 = icmp ne i4 %149, 0
  %151 = zext i1 %150 to i64
  %152 = or i64 %125, %151
  br label %295
153:
  br i1 %65, label %162, label %154
154:
  %155 = inttoptr i64 %293 to ptr
  %156 = load <2 x i64>, ptr %155, align 8
  %157 = inttoptr i64 %294 to ptr
  %158 = load <2 x i64>, ptr %157, align 8
  %159 = icmp ne <2 x i64> %156, %158
  %160 = bitcast <2 x i1> %159 to i2
  %161 = zext i2 %160 to i64
  br label %162
162:
  %163 = phi i64 [ 16, %154 ], [ 0, %153 ]
  %164 = phi i64 [ %161, %154 ], [ 0, %153 ]
  br i1 %67, label %295, label %165
165:
  %166 = add i64 %163, %293
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add i64 %163, %294
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp ne i64 %168, %171
  %173 = zext i1 %172 to i64
  %174 = or i64 %164, %173
  br label %295
175:
  %176 = load i64, ptr %319, align 8
  %177 = load i64, ptr %56, align 8
  %178 = inttoptr i64 %176 to ptr
  %179 = tail call i64 %178(i64 %293, i64 %53, i64 %177)
  br i1 %63, label %180, label %231
180:
  br i1 %69, label %181, label %214
181:
  %182 = phi i64 [ %212, %181 ], [ 0, %180 ]
  %183 = phi i64 [ %211, %181 ], [ 0, %180 ]
  %184 = shl nsw i64 %182, 3
  %185 = add nsw i64 %184, %53
  %186 = add nsw i64 %184, %51
  %187 = inttoptr i64 %185 to ptr
  %188 = load <4 x i64>, ptr %187, align 8
  %189 = add i64 %185, 32
  %190 = inttoptr i64 %189 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  %192 = add i64 %185, 64
  %193 = inttoptr i64 %192 to ptr
  %194 = load <4 x i64>, ptr %193, align 8
  %195 = inttoptr i64 %186 to ptr
  %196 = load <4 x i64>, ptr %195, align 8
  %197 = add i64 %186, 32
  %198 = inttoptr i64 %197 to ptr
  %199 = load <4 x i64>, ptr %198, align 8
  %200 = add i64 %186, 64
  %201 = inttoptr i64 %200 to ptr
  %202 = load <4 x i64>, ptr %201, align 8
  %203 = icmp ne <4 x i64> %188, %196
  %204 = icmp ne <4 x i64> %191, %199
  %205 = or <4 x i1> %203, %204
  %206 = icmp ne <4 x i64> %194, %202
  %207 = or <4 x i1> %205, %206
  %208 = bitcast <4 x i1> %207 to i4
  %209 = icmp ne i4 %208, 0
  %210 = zext i1 %209 to i64
  %211 = or i64 %183, %210
  %212 = add nuw nsw i64 %182, 12
  %213 = icmp slt i64 %212, %68
  br i1 %213, label %181, label %214
214:
  %215 = phi i64 [ 0, %180 ], [ %211, %181 ]
  %216 = load <4 x i64>, ptr %80, align 8
  %217 = load <4 x i64>, ptr %82, align 8
  %218 = load <4 x i64>, ptr %84, align 8
  %219 = load <4 x i64>, ptr %85, align 8
  %220 = load <4 x i64>, ptr %87, align 8
  %221 = load <4 x i64>, ptr %89, align 8
  %222 = icmp ne <4 x i64> %216, %219
  %223 = icmp ne <4 x i64> %217, %220
  %224 = or <4 x i1> %222, %223
  %225 = icmp ne <4 x i64> %218, %221
  %226 = or <4 x i1> %224, %225
  %227 = bitcast <4 x i1> %226 to i4
  %228 = icmp ne i4 %227, 0
  %229 = zext i1 %228 to i64
  %230 = or i64 %215, %229
  br label %298
231:
  br i1 %65, label %238, label %232
232:
  %233 = load <2 x i64>, ptr %76, align 8
  %234 = load <2 x i64>, ptr %77, align 8
  %235 = icmp ne <2 x i64> %233, %234
  %236 = bitcast <2 x i1> %235 to i2
  %237 = zext i2 %236 to i64
  br label %238
238:
  %239 = phi i64 [ 16, %232 ], [ 0, %231 ]
  %240 = phi i64 [ %237, %232 ], [ 0, %231 ]
  br i1 %67, label %298, label %241
241:
  %242 = add i64 %239, %53
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = add i64 %239, %51
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = icmp ne i64 %244, %247
  %249 = zext i1 %248 to i64
  %250 = or i64 %240, %249
  br label %298
251:
  %252 = load i64, ptr %11, align 8
  br label %253
253:
  %254 = phi i64 [ %252, %251 ], [ %53, %298 ]
  br i1 %63, label %255, label %266
255:
  %256 = phi i64 [ %263, %255 ], [ 0, %253 ]
  %257 = shl nsw i64 %256, 3
  %258 = add nsw i64 %257, %254
  %259 = add nsw i64 %257, %293
  %260 = inttoptr i64 %258 to ptr
  %261 = load <4 x i64>, ptr %260, align 8
  %262 = inttoptr i64 %259 to ptr
  store <4 x i64> %261, ptr %262, align 8
  %263 = add nuw nsw i64 %256, 4
  %264 = add nuw nsw i64 %256, 8
  %265 = icmp sgt i64 %264, %49
  br i1 %265, label %266, label %255
266:
  %267 = phi i64 [ 0, %253 ], [ %263, %255 ]
  br i1 %65, label %276, label %268
268:
  %269 = shl nsw i64 %267, 3
  %270 = add nsw i64 %269, %254
  %271 = add nsw i64 %269, %293
  %272 = inttoptr i64 %270 to ptr
  %273 = load <2 x i64>, ptr %272, align 8
  %274 = inttoptr i64 %271 to ptr
  store <2 x i64> %273, ptr %274, align 8
  %275 = add nsw i64 %267, 2
  br label %276
276:
  %277 = phi i64 [ %275, %268 ], [ %267, %266 ]
  br i1 %67, label %285, label %278
278:
  %279 = shl i64 %277, 3
  %280 = add i64 %279, %254
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add i64 %279, %293
  %284 = inttoptr i64 %283 to ptr
  store i64 %282, ptr %284, align 8
  br label %285
285:
  %286 = icmp eq i64 %289, %318
  br i1 %286, label %301, label %287
287:
  %288 = phi i64 [ 0, %61 ], [ %289, %285 ]
  %289 = add nuw nsw i64 %288, 1
  %290 = load i64, ptr %62, align 8
  %291 = shl i64 %288, 3
  %292 = mul i64 %291, %290
  %293 = add nsw i64 %292, %309
  %294 = load i64, ptr %11, align 8
  br i1 %63, label %90, label %153
295:
  %296 = phi i64 [ %152, %124 ], [ %174, %165 ], [ %164, %162 ]
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %285, label %175
298:
  %299 = phi i64 [ %230, %214 ], [ %250, %241 ], [ %240, %238 ]
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %251, label %253
301:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %302
302:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %318, ptr %0, align 8
  ret void
303:
  %304 = getelementptr i8, ptr %2, i64 40
  %305 = load i64, ptr %304, align 8
  %306 = add i64 %305, 8
  %307 = inttoptr i64 %306 to ptr
  store i64 0, ptr %307, align 8
  %308 = getelementptr i8, ptr %2, i64 16
  %309 = load i64, ptr %308, align 8
  %310 = getelementptr i8, ptr %2, i64 24
  %311 = load i64, ptr %310, align 8
  %312 = load i64, ptr %2, align 8
  %313 = load i64, ptr %11, align 8
  %314 = getelementptr i8, ptr %2, i64 32
  %315 = load i64, ptr %314, align 8
  %316 = load i64, ptr %304, align 8
  %317 = inttoptr i64 %312 to ptr
  %318 = tail call i64 %317(i64 %313, i64 %309, i64 %311, i64 %315, i64 %316)
  %319 = getelementptr i8, ptr %2, i64 120
  %320 = load i64, ptr %319, align 8
  %321 = icmp eq i64 %320, 0
  %322 = icmp sgt i64 %318, %311
  %323 = select i1 %321, i1 true, i1 %322
  br i1 %323, label %302, label %48
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, ptr %1, ptr readonly %2, i64 %3, ptr %4, ptr %5, i64 %6, ptr %7, ptr writeonly %8, i64 %9) nounwind {
  tail call fastcc void @0(ptr %1)
  tail call fastcc void @0(ptr %4)
  tail call fastcc void @0(ptr %7)
  %11 = icmp slt i64 %3, 1
  br i1 %11, label %12, label %58
12:
  tail call fastcc void @1(ptr %1)
  %13 = add i64 %3, -1
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %56, label %15
15:
  %16 = phi i64 [ %54, %53 ], [ 0, %12 ]
  %17 = phi i64 [ %18, %53 ], [ 1, %12 ]
  %18 = add nuw i64 %17, 1
  %19 = getelementptr i32, ptr %5, i64 %17
  %20 = getelementptr i8, ptr %19, i64 -4
  %21 = load i32, ptr %20, align 4
  %22 = load i32, ptr %19, align 4
  %23 = icmp sgt i32 %21, %22
  br i1 %23, label %24, label %53
24:
  %25 = phi i64 [ %43, %45 ], [ %16, %15 ]
  %26 = phi i64 [ %32, %45 ], [ %17, %15 ]
  %27 = icmp slt i64 %26, 0
  %28 = select i1 %27, i64 %6, i64 0
  %29 = getelementptr i32, ptr %5, i64 %26
  %30 = getelementptr i32, ptr %29, i64 %28
  %31 = load i32, ptr %30, align 4
  %32 = add nsw i64 %26, -1
  %33 = icmp sgt i64 %26, 0
  %34 = select i1 %33, i64 0, i64 %6
  %35 = getelementptr i32, ptr %5, i64 %32
  %36 = getelementptr i32, ptr %35, i64 %34
  %37 = load i32, ptr %36, align 4
  store i32 %31, ptr %36, align 4
  store i32 %37, ptr %30, align 4
  %38 = icmp slt i64 %25, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %25
  %41 = getelementptr i32, ptr %40, i64 %39
  %42 = trunc i64 %32 to i32
  store i32 %42, ptr %41, align 4
  %43 = add nsw i64 %25, 1
  %44 = icmp eq i64 %32, 0
  br i1 %44, label %53, label %45
45:
  %46 = icmp slt i64 %26, 2
  %47 = select i1 %46, i64 %6, i64 0
  %48 = getelementptr i8, ptr %29, i64 -8
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = load i32, ptr %49, align 4
  %51 = load i32, ptr %36, align 4
  %52 = icmp sgt i32 %50, %51
  br i1 %52, label %24, label %53
53:
  %54 = phi i64 [ %16, %15 ], [ %43, %24 ], [ %43, %45 ]
  %55 = icmp eq i64 %18, %3
  br i1 %55, label %56, label %15
56:
  %57 = phi i64 [ 0, %12 ], [ %54, %53 ]
  tail call fastcc void @1(ptr %7)
  tail call fastcc void @1(ptr %4)
  store i64 %57, ptr %0, align 8
  ret void
58:
  %59 = phi i64 [ %60, %58 ], [ 0, %10 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = getelementptr i8, ptr %2, i64 %59
  %62 = load i8, ptr %61, align 1
  %63 = getelementptr i32, ptr %5, i64 %59
  %64 = zext i8 %62 to i32
  store i32 %64, ptr %63, align 4
  %65 = icmp eq i64 %3, %60
  br i1 %65, label %12, label %58
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, ptr %1, ptr readonly %2, i64 %3, ptr %4, ptr %5, i64 %6, ptr %7, ptr writeonly %8, i64 %9) nounwind {
  tail call fastcc void @0(ptr %1)
  tail call fastcc void @0(ptr %4)
  tail call fastcc void @0(ptr %7)
  %11 = icmp slt i64 %3, 1
  br i1 %11, label %12, label %58
12:
  tail call fastcc void @1(ptr %1)
  %13 = add i64 %3, -1
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %56, label %15
15:
  %16 = phi i64 [ %54, %53 ], [ 0, %12 ]
  %17 = phi i64 [ %18, %53 ], [ 1, %12 ]
  %18 = add nuw i64 %17, 1
  %19 = getelementptr i32, ptr %5, i64 %17
  %20 = getelementptr i8, ptr %19, i64 -4
  %21 = load i32, ptr %20, align 4
  %22 = load i32, ptr %19, align 4
  %23 = icmp sgt i32 %21, %22
  br i1 %23, label %24, label %53
24:
  %25 = phi i64 [ %43, %45 ], [ %16, %15 ]
  %26 = phi i64 [ %32, %45 ], [ %17, %15 ]
  %27 = icmp slt i64 %26, 0
  %28 = select i1 %27, i64 %6, i64 0
  %29 = getelementptr i32, ptr %5, i64 %26
  %30 = getelementptr i32, ptr %29, i64 %28
  %31 = load i32, ptr %30, align 4
  %32 = add nsw i64 %26, -1
  %33 = icmp sgt i64 %26, 0
  %34 = select i1 %33, i64 0, i64 %6
  %35 = getelementptr i32, ptr %5, i64 %32
  %36 = getelementptr i32, ptr %35, i64 %34
  %37 = load i32, ptr %36, align 4
  store i32 %31, ptr %36, align 4
  store i32 %37, ptr %30, align 4
  %38 = icmp slt i64 %25, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %25
  %41 = getelementptr i32, ptr %40, i64 %39
  %42 = trunc i64 %32 to i32
  store i32 %42, ptr %41, align 4
  %43 = add nsw i64 %25, 1
  %44 = icmp eq i64 %32, 0
  br i1 %44, label %53, label %45
45:
  %46 = icmp slt i64 %26, 2
  %47 = select i1 %46, i64 %6, i64 0
  %48 = getelementptr i8, ptr %29, i64 -8
  %49 = getelementptr i32, ptr %48, i64 %47
  %50 = load i32, ptr %49, align 4
  %51 = load i32, ptr %36, align 4
  %52 = icmp sgt i32 %50, %51
  br i1 %52, label %24, label %53
53:
  %54 = phi i64 [ %16, %15 ], [ %43, %24 ], [ %43, %45 ]
  %55 = icmp eq i64 %18, %3
  br i1 %55, label %56, label %15
56:
  %57 = phi i64 [ 0, %12 ], [ %54, %53 ]
  tail call fastcc void @1(ptr %7)
  tail call fastcc void @1(ptr %4)
  store i64 %57, ptr %0, align 8
  ret void
58:
  %59 = phi i64 [ %60, %58 ], [ 0, %10 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = getelementptr i32, ptr %2, i64 %59
  %62 = load i32, ptr %61, align 4
  %63 = getelementptr i32, ptr %5, i64 %59
  store i32 %62, ptr %63, align 4
  %64 = icmp eq i64 %3, %60
  br i1 %64, label %12, label %58
}
define i64 @mark_fair(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr readonly %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, ptr %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, i64 %51, ptr writeonly %52, i64 %53, ptr %54, i64 %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca ptr, align 8
  %59 = trunc i64 %51 to i32
  call fastcc void @2(ptr %57, ptr %58, ptr %0, i64 %1, ptr %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, ptr %19, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, ptr %45, i64 %47, ptr %48, i64 %49, i64 %50, i32 %59, ptr %52, i64 %53, ptr %54)
  %60 = load i64, ptr %57, align 8
  ret i64 %60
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
  call fastcc void @6(ptr %13, ptr null, ptr readonly %50, i64 %2, ptr null, ptr %16, i64 %8, ptr null, ptr %18, i64 %8)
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
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr writeonly %17, i64 %18) nounwind {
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
  %20 = icmp sgt i64 %12, 0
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
  br i1 %20, label %21, label %24
21:
  %22 = icmp eq i64 %8, 0
  %23 = icmp eq i64 %8, 1
  br label %25
24:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %210
25:
  %26 = phi i64 [ %109, %108 ], [ 0, %21 ]
  %27 = phi i64 [ %110, %108 ], [ 0, %21 ]
  %28 = phi i64 [ %60, %108 ], [ 0, %21 ]
  %29 = phi i64 [ %112, %108 ], [ 0, %21 ]
  %30 = phi i64 [ %111, %108 ], [ 0, %21 ]
  %31 = icmp slt i64 %29, %12
  br i1 %31, label %32, label %58
32:
  %33 = getelementptr i64, ptr %11, i64 %29
  %34 = load i64, ptr %33, align 8
  %35 = sub i64 %34, %28
  %36 = mul i64 %35, %8
  %37 = icmp slt i64 %36, 1
  br i1 %37, label %58, label %38
38:
  %39 = mul nsw i64 %28, %8
  br label %116
40:
  %41 = select i1 %122, i64 %14, i64 0
  %42 = getelementptr i32, ptr %13, i64 %119
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = icmp eq i32 %44, 0
  br i1 %45, label %46, label %53
46:
  store i32 -1, ptr %43, align 4
  %47 = icmp slt i64 %117, 0
  %48 = select i1 %47, i64 %16, i64 0
  %49 = getelementptr i32, ptr %15, i64 %117
  %50 = getelementptr i32, ptr %49, i64 %48
  %51 = trunc i64 %119 to i32
  store i32 %51, ptr %50, align 4
  %52 = add nsw i64 %117, 1
  br label %53
53:
  %54 = phi i64 [ %117, %40 ], [ %52, %46 ], [ %117, %116 ]
  %55 = icmp samesign ugt i64 %118, 1
  br i1 %55, label %116, label %56
56:
  %57 = load i64, ptr %33, align 8
  br label %58
58:
  %59 = phi i64 [ %27, %25 ], [ %27, %32 ], [ %54, %56 ]
  %60 = phi i64 [ %28, %25 ], [ %34, %32 ], [ %57, %56 ]
  %61 = icmp slt i64 %26, %59
  br i1 %61, label %62, label %108
62:
  %63 = phi i64 [ %72, %105 ], [ %26, %58 ]
  %64 = phi i64 [ %106, %105 ], [ %59, %58 ]
  %65 = phi i64 [ %88, %105 ], [ %30, %58 ]
  %66 = icmp slt i64 %63, 0
  %67 = select i1 %66, i64 %16, i64 0
  %68 = getelementptr i32, ptr %15, i64 %63
  %69 = getelementptr i32, ptr %68, i64 %67
  %70 = load i32, ptr %69, align 4
  %71 = sext i32 %70 to i64
  %72 = add i64 %63, 1
  %73 = icmp slt i32 %70, 0
  %74 = select i1 %73, i64 %10, i64 0
  %75 = getelementptr i8, ptr %9, i64 %74
  %76 = getelementptr i8, ptr %75, i64 %71
  %77 = load i8, ptr %76, align 1
  %78 = and i8 %77, 24
  %79 = icmp eq i8 %78, 0
  br i1 %79, label %87, label %80
80:
  %81 = icmp slt i64 %65, 0
  %82 = select i1 %81, i64 %18, i64 0
  %83 = getelementptr i64, ptr %17, i64 %65
  %84 = getelementptr i64, ptr %83, i64 %82
  store i64 %71, ptr %84, align 8
  %85 = add nsw i64 %65, 1
  %86 = icmp eq i64 %85, %18
  br i1 %86, label %210, label %87
87:
  %88 = phi i64 [ %85, %80 ], [ %65, %62 ]
  br i1 %22, label %151, label %129
89:
  %90 = getelementptr i8, ptr %9, i64 %208
  %91 = load i8, ptr %90, align 1
  %92 = and i8 %91, 1
  %93 = icmp eq i8 %92, 0
  br i1 %93, label %102, label %94
94:
  %95 = getelementptr i32, ptr %13, i64 %208
  %96 = load i32, ptr %95, align 4
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %98, label %102
98:
  store i32 %162, ptr %95, align 4
  %99 = getelementptr i32, ptr %15, i64 %164
  %100 = trunc i64 %208 to i32
  store i32 %100, ptr %99, align 4
  %101 = add nuw nsw i64 %164, 1
  br label %102
102:
  %103 = phi i64 [ %164, %94 ], [ %101, %98 ], [ %164, %89 ], [ %164, %207 ]
  %104 = icmp samesign ugt i64 %165, 1
  br i1 %104, label %163, label %105
105:
  %106 = phi i64 [ %64, %151 ], [ %103, %102 ]
  %107 = icmp eq i64 %72, %59
  br i1 %107, label %108, label %62
108:
  %109 = phi i64 [ %26, %58 ], [ %59, %105 ]
  %110 = phi i64 [ %59, %58 ], [ %106, %105 ]
  %111 = phi i64 [ %30, %58 ], [ %88, %105 ]
  %112 = add nuw nsw i64 %29, 1
  %113 = icmp slt i64 %112, %12
  %114 = icmp slt i64 %109, %110
  %115 = select i1 %113, i1 true, i1 %114
  br i1 %115, label %25, label %210
116:
  %117 = phi i64 [ %54, %53 ], [ %27, %38 ]
  %118 = phi i64 [ %120, %53 ], [ %36, %38 ]
  %119 = phi i64 [ %121, %53 ], [ %39, %38 ]
  %120 = add nsw i64 %118, -1
  %121 = add i64 %119, 1
  %122 = icmp slt i64 %119, 0
  %123 = select i1 %122, i64 %10, i64 0
  %124 = getelementptr i8, ptr %9, i64 %119
  %125 = getelementptr i8, ptr %124, i64 %123
  %126 = load i8, ptr %125, align 1
  %127 = and i8 %126, 3
  %128 = icmp eq i8 %127, 3
  br i1 %128, label %40, label %53
129:
  %130 = sdiv i64 %71, %8
  %131 = srem i64 %71, %8
  %132 = xor i64 %131, %8
  %133 = icmp slt i64 %132, 0
  %134 = icmp ne i64 %131, 0
  %135 = and i1 %134, %133
  %136 = sext i1 %135 to i64
  %137 = add nsw i64 %130, %136
  %138 = freeze i64 %137
  %139 = icmp slt i64 %138, 0
  %140 = select i1 %139, i64 %1, i64 0
  %141 = getelementptr i64, ptr %0, i64 %138
  %142 = getelementptr i64, ptr %141, i64 %140
  %143 = icmp sgt i64 %132, -1
  %144 = icmp eq i64 %131, 0
  %145 = or i1 %144, %143
  %146 = zext i1 %145 to i64
  %147 = add nsw i64 %130, %146
  %148 = freeze i64 %147
  %149 = icmp slt i64 %148, 0
  %150 = select i1 %149, i64 %1, i64 0
  br label %151
151:
  %152 = phi i64 [ %148, %129 ], [ 1, %87 ]
  %153 = phi ptr [ %142, %129 ], [ %0, %87 ]
  %154 = phi i64 [ %150, %129 ], [ 0, %87 ]
  %155 = load i64, ptr %153, align 8
  %156 = getelementptr i64, ptr %0, i64 %152
  %157 = getelementptr i64, ptr %156, i64 %154
  %158 = load i64, ptr %157, align 8
  %159 = sub i64 %158, %155
  %160 = icmp slt i64 %159, 1
  br i1 %160, label %105, label %161
161:
  %162 = add i32 %70, 1
  br label %163
163:
  %164 = phi i64 [ %64, %161 ], [ %103, %102 ]
  %165 = phi i64 [ %159, %161 ], [ %167, %102 ]
  %166 = phi i64 [ %155, %161 ], [ %168, %102 ]
  %167 = add nsw i64 %165, -1
  %168 = add i64 %166, 1
  br i1 %22, label %169, label %199
169:
  %170 = phi i64 [ %206, %199 ], [ 0, %163 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %171 = icmp slt i64 %166, 0
  %172 = select i1 %171, i64 %3, i64 0
  %173 = getelementptr i32, ptr %2, i64 %166
  %174 = getelementptr i32, ptr %173, i64 %172
  %175 = load i32, ptr %174, align 4
  %176 = sext i32 %175 to i64
  %177 = icmp slt i32 %175, 0
  %178 = select i1 %23, i1 true, i1 %177
  br i1 %178, label %179, label %180
179:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %207
180:
  %181 = mul nsw i64 %8, %176
  %182 = select i1 %171, i64 %5, i64 0
  %183 = getelementptr i32, ptr %4, i64 %166
  %184 = getelementptr i32, ptr %183, i64 %182
  %185 = load i32, ptr %184, align 4
  tail call fastcc void @1(ptr null)
  %186 = sext i32 %185 to i64
  %187 = icmp slt i32 %185, 0
  %188 = select i1 %187, i64 %7, i64 0
  %189 = add i64 %188, %186
  %190 = icmp slt i64 %170, 0
  %191 = select i1 %190, i64 %8, i64 0
  %192 = mul i64 %189, %8
  %193 = getelementptr i32, ptr %6, i64 %192
  %194 = getelementptr i32, ptr %193, i64 %170
  %195 = getelementptr i32, ptr %194, i64 %191
  %196 = load i32, ptr %195, align 4
  tail call fastcc void @1(ptr null)
  %197 = sext i32 %196 to i64
  %198 = add nsw i64 %181, %197
  br label %207
199:
  %200 = srem i64 %71, %8
  %201 = xor i64 %200, %8
  %202 = icmp slt i64 %201, 0
  %203 = icmp ne i64 %200, 0
  %204 = and i1 %203, %202
  %205 = select i1 %204, i64 %8, i64 0
  %206 = add i64 %205, %200
  br label %169
207:
  %208 = phi i64 [ %176, %179 ], [ %198, %180 ]
  %209 = icmp sgt i64 %208, -1
  br i1 %209, label %89, label %102
210:
  %211 = phi i64 [ %18, %80 ], [ 0, %24 ], [ %111, %108 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %211
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
