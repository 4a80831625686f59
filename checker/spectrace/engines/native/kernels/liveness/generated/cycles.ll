; made from 59aaec00ca922279cced28751c3d2839c6ef2a4a4c36073060d295b2d18410d9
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
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr readonly %8, i64 %9, i64 %10, ptr %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, ptr readonly %21, ptr readonly %22, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %28, ptr %29, i64 %30, i64 %31, ptr readonly %32, i64 %33, i64 %34, ptr readonly %35, i64 %36, i64 %37, i64 %38, ptr %39, i64 %40, i64 %41, ptr %42, i64 %43, i64 %44, ptr %45, i64 %46, ptr %47, i64 %48, ptr %49, i64 %50, i64 %51, i32 %52, ptr writeonly %53, i64 %54, ptr %55) nounwind {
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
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
  %65 = sub i64 %51, %64
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %1240, label %67
67:
  %68 = getelementptr i8, ptr %55, i64 40
  %69 = icmp sgt i64 %41, 1
  %70 = icmp slt i64 %48, 1
  %71 = icmp slt i64 %34, 0
  %72 = select i1 %71, i64 %48, i64 0
  %73 = add i64 %72, %34
  %74 = icmp slt i64 %73, 0
  %75 = icmp slt i64 %73, %48
  %76 = getelementptr i32, ptr %47, i64 %48
  %77 = shl i64 %48, 3
  %78 = getelementptr i8, ptr %47, i64 %77
  %79 = icmp sgt i64 %30, 0
  %80 = getelementptr i8, ptr %39, i64 %34
  %81 = select i1 %71, i64 %41, i64 0
  %82 = getelementptr i8, ptr %80, i64 %81
  %83 = icmp slt i64 %34, 1
  %84 = add i64 %81, %34
  %85 = getelementptr i8, ptr %39, i64 %84
  %86 = icmp eq i64 %10, 0
  %87 = icmp eq i64 %10, 1
  %88 = add nsw i64 %43, -1
  %89 = icmp slt i64 %30, 1
  %90 = getelementptr i8, ptr %55, i64 56
  %91 = getelementptr i8, ptr %21, i64 8
  %92 = getelementptr i8, ptr %22, i64 24
  %93 = add nsw i64 %41, -1
  %94 = getelementptr i8, ptr %22, i64 48
  %95 = getelementptr i8, ptr %22, i64 16
  %96 = getelementptr i8, ptr %22, i64 8
  %97 = getelementptr i8, ptr %22, i64 56
  %98 = getelementptr i8, ptr %22, i64 64
  %99 = getelementptr i8, ptr %22, i64 72
  %100 = icmp ne i64 %28, 0
  %101 = getelementptr i8, ptr %55, i64 64
  %102 = getelementptr i8, ptr %55, i64 48
  %103 = getelementptr i8, ptr %55, i64 32
  br label %1244
104:
  tail call fastcc void @1(ptr null)
  br i1 %1300, label %105, label %1242
105:
  %106 = load i64, ptr %68, align 8
  %107 = add nsw i64 %106, 1
  store i64 %107, ptr %68, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %69, label %108, label %547
108:
  %109 = load i64, ptr %68, align 8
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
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
  br i1 %70, label %366, label %367
110:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %383
111:
  tail call fastcc void @1(ptr null)
  br i1 %83, label %112, label %396
112:
  %113 = load i32, ptr %1267, align 4
  %114 = sext i32 %113 to i64
  %115 = icmp slt i32 %113, 0
  %116 = select i1 %115, i64 %40, i64 0
  %117 = add i64 %116, %114
  %118 = mul i64 %117, %41
  %119 = getelementptr i8, ptr %85, i64 %118
  store i8 1, ptr %119, align 1
  %120 = load i32, ptr %1267, align 4
  tail call fastcc void @1(ptr null)
  store i32 %120, ptr %45, align 4
  %121 = icmp sgt i64 %363, 16
  %122 = icmp slt i64 %363, 1
  br label %123
123:
  %124 = phi i64 [ %30, %112 ], [ %318, %317 ]
  %125 = phi i64 [ 0, %112 ], [ %130, %317 ]
  %126 = phi i64 [ 1, %112 ], [ %319, %317 ]
  %127 = getelementptr i32, ptr %45, i64 %125
  %128 = load i32, ptr %127, align 4
  %129 = sext i32 %128 to i64
  %130 = add nuw nsw i64 %125, 1
  br i1 %86, label %431, label %409
131:
  %132 = getelementptr i32, ptr %11, i64 %499
  %133 = load i32, ptr %132, align 4
  %134 = load i32, ptr %446, align 4
  %135 = icmp eq i32 %133, %134
  br i1 %135, label %136, label %357
136:
  %137 = getelementptr i32, ptr %13, i64 %499
  %138 = load i32, ptr %137, align 4
  %139 = load i32, ptr %448, align 4
  %140 = icmp eq i32 %138, %139
  br i1 %140, label %141, label %357
141:
  %142 = select i1 %462, i64 %7, i64 0
  %143 = getelementptr i32, ptr %6, i64 %457
  %144 = getelementptr i32, ptr %143, i64 %142
  %145 = load i32, ptr %144, align 4
  %146 = mul i64 %499, %41
  %147 = getelementptr i8, ptr %39, i64 %146
  %148 = getelementptr i8, ptr %147, i64 %84
  %149 = load i8, ptr %148, align 1
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %151, label %166
151:
  br i1 %83, label %159, label %152
152:
  %153 = sext i32 %145 to i64
  %154 = icmp slt i32 %145, 0
  %155 = select i1 %154, i64 %33, i64 0
  %156 = add i64 %155, %153
  %157 = mul i64 %156, %34
  %158 = getelementptr i32, ptr %32, i64 %157
  br label %501
159:
  store i8 1, ptr %148, align 1
  %160 = icmp slt i64 %454, 0
  %161 = select i1 %160, i64 %46, i64 0
  %162 = getelementptr i32, ptr %45, i64 %454
  %163 = getelementptr i32, ptr %162, i64 %161
  %164 = trunc i64 %499 to i32
  store i32 %164, ptr %163, align 4
  %165 = add nsw i64 %454, 1
  br label %357
166:
  %167 = icmp sgt i64 %455, %38
  br i1 %167, label %168, label %357
168:
  br i1 %83, label %176, label %169
169:
  %170 = sext i32 %145 to i64
  %171 = icmp slt i32 %145, 0
  %172 = select i1 %171, i64 %33, i64 0
  %173 = add i64 %172, %170
  %174 = mul i64 %173, %34
  %175 = getelementptr i32, ptr %32, i64 %174
  br label %514
176:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %121, label %177, label %178
177:
  tail call fastcc void @1(ptr null)
  br label %205
178:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %122, label %179, label %192
179:
  %180 = phi i64 [ 0, %178 ], [ %201, %192 ]
  tail call fastcc void @1(ptr null)
  %181 = mul i64 %180, -7046029254386353131
  %182 = lshr i64 %181, 40
  %183 = and i64 %182, %88
  %184 = mul i64 %183, %44
  %185 = getelementptr i64, ptr %42, i64 %184
  %186 = load i64, ptr %185, align 8
  %187 = icmp eq i64 %186, %109
  br i1 %187, label %188, label %203
188:
  %189 = getelementptr i8, ptr %185, i64 8
  %190 = load i64, ptr %189, align 8
  %191 = icmp eq i64 %190, %180
  store i64 %180, ptr %189, align 8
  tail call fastcc void @1(ptr null)
  br i1 %191, label %357, label %206
192:
  %193 = phi i64 [ %201, %192 ], [ 0, %178 ]
  %194 = phi i64 [ %198, %192 ], [ 0, %178 ]
  %195 = shl i64 %194, 2
  %196 = getelementptr i8, ptr %365, i64 %195
  %197 = load i32, ptr %196, align 4
  %198 = add nuw nsw i64 %194, 1
  %199 = sext i32 %197 to i64
  %200 = shl i64 %193, 4
  %201 = or i64 %200, %199
  %202 = icmp eq i64 %363, %198
  br i1 %202, label %179, label %192
203:
  store i64 %109, ptr %185, align 8
  %204 = getelementptr i8, ptr %185, i64 8
  store i64 %180, ptr %204, align 8
  br label %205
205:
  tail call fastcc void @1(ptr null)
  br label %206
206:
  store i64 0, ptr %63, align 8
  call fastcc void @6(ptr %63, ptr null, ptr %365, i64 %364, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %207 = load i64, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %79, label %208, label %314
208:
  %209 = icmp slt i64 %207, 1
  br label %249
210:
  %211 = phi i64 [ %225, %210 ], [ %251, %249 ]
  %212 = icmp slt i64 %211, 0
  %213 = select i1 %212, i64 %30, i64 0
  %214 = add i64 %213, %211
  %215 = mul i64 %214, %31
  %216 = getelementptr i64, ptr %29, i64 %215
  %217 = getelementptr i8, ptr %216, i64 8
  %218 = load i64, ptr %217, align 8
  %219 = icmp slt i64 %218, 0
  %220 = select i1 %219, i64 %30, i64 0
  %221 = add i64 %220, %218
  %222 = mul i64 %221, %31
  %223 = getelementptr i64, ptr %29, i64 %222
  %224 = getelementptr i8, ptr %223, i64 8
  %225 = load i64, ptr %224, align 8
  store i64 %225, ptr %217, align 8
  %226 = icmp slt i64 %225, 0
  %227 = select i1 %226, i64 %30, i64 0
  %228 = add i64 %227, %225
  %229 = mul i64 %228, %31
  %230 = getelementptr i64, ptr %29, i64 %229
  %231 = getelementptr i8, ptr %230, i64 8
  %232 = load i64, ptr %231, align 8
  %233 = icmp eq i64 %232, %225
  br i1 %233, label %234, label %210
234:
  %235 = phi i64 [ %251, %249 ], [ %225, %210 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %209, label %258, label %268
236:
  %237 = tail call i64 @llvm.smin.i64(i64 %312, i64 %235)
  %238 = tail call i64 @llvm.smax.i64(i64 %312, i64 %235)
  %239 = icmp slt i64 %238, 0
  %240 = select i1 %239, i64 %30, i64 0
  %241 = add i64 %240, %238
  %242 = mul i64 %241, %31
  %243 = getelementptr i64, ptr %29, i64 %242
  %244 = getelementptr i8, ptr %243, i64 8
  store i64 %237, ptr %244, align 8
  %245 = add nsw i64 %250, 1
  br label %246
246:
  %247 = phi i64 [ %245, %236 ], [ %250, %311 ]
  %248 = icmp eq i64 %252, %30
  br i1 %248, label %314, label %249
249:
  %250 = phi i64 [ 0, %208 ], [ %247, %246 ]
  %251 = phi i64 [ 0, %208 ], [ %252, %246 ]
  %252 = add nuw nsw i64 %251, 1
  tail call fastcc void @0(ptr null)
  %253 = mul i64 %251, %31
  %254 = getelementptr i64, ptr %29, i64 %253
  %255 = getelementptr i8, ptr %254, i64 8
  %256 = load i64, ptr %255, align 8
  %257 = icmp eq i64 %256, %251
  br i1 %257, label %234, label %210
258:
  %259 = phi i64 [ %251, %234 ], [ %285, %268 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %260 = icmp slt i64 %259, 0
  %261 = select i1 %260, i64 %30, i64 0
  %262 = add i64 %261, %259
  %263 = mul i64 %262, %31
  %264 = getelementptr i64, ptr %29, i64 %263
  %265 = getelementptr i8, ptr %264, i64 8
  %266 = load i64, ptr %265, align 8
  %267 = icmp eq i64 %266, %259
  br i1 %267, label %311, label %287
268:
  %269 = phi i64 [ %285, %268 ], [ %251, %234 ]
  %270 = phi i64 [ %271, %268 ], [ 0, %234 ]
  %271 = add nuw nsw i64 %270, 1
  %272 = getelementptr i32, ptr %78, i64 %270
  %273 = load i32, ptr %272, align 4
  %274 = sext i32 %273 to i64
  %275 = icmp slt i64 %269, 0
  %276 = select i1 %275, i64 %36, i64 0
  %277 = add i64 %276, %269
  %278 = icmp slt i32 %273, 0
  %279 = select i1 %278, i64 %37, i64 0
  %280 = mul i64 %277, %37
  %281 = getelementptr i32, ptr %35, i64 %280
  %282 = getelementptr i32, ptr %281, i64 %279
  %283 = getelementptr i32, ptr %282, i64 %274
  %284 = load i32, ptr %283, align 4
  %285 = sext i32 %284 to i64
  %286 = icmp eq i64 %207, %271
  br i1 %286, label %258, label %268
287:
  %288 = phi i64 [ %302, %287 ], [ %259, %258 ]
  %289 = icmp slt i64 %288, 0
  %290 = select i1 %289, i64 %30, i64 0
  %291 = add i64 %290, %288
  %292 = mul i64 %291, %31
  %293 = getelementptr i64, ptr %29, i64 %292
  %294 = getelementptr i8, ptr %293, i64 8
  %295 = load i64, ptr %294, align 8
  %296 = icmp slt i64 %295, 0
  %297 = select i1 %296, i64 %30, i64 0
  %298 = add i64 %297, %295
  %299 = mul i64 %298, %31
  %300 = getelementptr i64, ptr %29, i64 %299
  %301 = getelementptr i8, ptr %300, i64 8
  %302 = load i64, ptr %301, align 8
  store i64 %302, ptr %294, align 8
  %303 = icmp slt i64 %302, 0
  %304 = select i1 %303, i64 %30, i64 0
  %305 = add i64 %304, %302
  %306 = mul i64 %305, %31
  %307 = getelementptr i64, ptr %29, i64 %306
  %308 = getelementptr i8, ptr %307, i64 8
  %309 = load i64, ptr %308, align 8
  %310 = icmp eq i64 %309, %302
  br i1 %310, label %311, label %287
311:
  %312 = phi i64 [ %259, %258 ], [ %302, %287 ]
  tail call fastcc void @1(ptr null)
  %313 = icmp eq i64 %235, %312
  br i1 %313, label %246, label %236
314:
  %315 = phi i64 [ 0, %206 ], [ %247, %246 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %316 = sub nsw i64 %455, %315
  br label %357
317:
  %318 = phi i64 [ %124, %431 ], [ %358, %357 ]
  %319 = phi i64 [ %126, %431 ], [ %359, %357 ]
  %320 = icmp slt i64 %130, %319
  br i1 %320, label %123, label %321
321:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %89, label %546, label %531
322:
  %323 = phi i64 [ %337, %322 ], [ %539, %538 ]
  %324 = icmp slt i64 %323, 0
  %325 = select i1 %324, i64 %30, i64 0
  %326 = add i64 %325, %323
  %327 = mul i64 %326, %31
  %328 = getelementptr i64, ptr %29, i64 %327
  %329 = getelementptr i8, ptr %328, i64 8
  %330 = load i64, ptr %329, align 8
  %331 = icmp slt i64 %330, 0
  %332 = select i1 %331, i64 %30, i64 0
  %333 = add i64 %332, %330
  %334 = mul i64 %333, %31
  %335 = getelementptr i64, ptr %29, i64 %334
  %336 = getelementptr i8, ptr %335, i64 8
  %337 = load i64, ptr %336, align 8
  store i64 %337, ptr %329, align 8
  %338 = icmp slt i64 %337, 0
  %339 = select i1 %338, i64 %30, i64 0
  %340 = add i64 %339, %337
  %341 = mul i64 %340, %31
  %342 = getelementptr i64, ptr %29, i64 %341
  %343 = getelementptr i8, ptr %342, i64 8
  %344 = load i64, ptr %343, align 8
  %345 = icmp eq i64 %344, %337
  br i1 %345, label %346, label %322
346:
  %347 = phi i64 [ %539, %538 ], [ %337, %322 ]
  tail call fastcc void @1(ptr null)
  %348 = icmp slt i64 %347, 0
  %349 = select i1 %348, i64 %30, i64 0
  %350 = add i64 %349, %347
  %351 = mul i64 %350, %31
  %352 = getelementptr i64, ptr %29, i64 %351
  %353 = getelementptr i8, ptr %352, i64 24
  %354 = load i64, ptr %353, align 8
  %355 = add nsw i64 %354, 1
  store i64 %355, ptr %353, align 8
  %356 = icmp eq i64 %30, %540
  br i1 %356, label %546, label %538
357:
  %358 = phi i64 [ %455, %159 ], [ %455, %131 ], [ %455, %498 ], [ %455, %136 ], [ %455, %188 ], [ %316, %314 ], [ %455, %166 ]
  %359 = phi i64 [ %165, %159 ], [ %454, %131 ], [ %454, %498 ], [ %454, %136 ], [ %454, %188 ], [ %454, %314 ], [ %454, %166 ]
  %360 = icmp sgt i64 %456, 1
  br i1 %360, label %453, label %317
361:
  %362 = phi i64 [ %48, %372 ], [ %371, %370 ]
  %363 = sub i64 %362, %368
  %364 = tail call i64 @llvm.smax.i64(i64 %363, i64 0)
  %365 = getelementptr i32, ptr %47, i64 %368
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %79, label %373, label %110
366:
  br label %367
367:
  %368 = phi i64 [ %48, %366 ], [ 0, %108 ]
  br i1 %74, label %369, label %370
369:
  br label %370
370:
  %371 = phi i64 [ 0, %369 ], [ %73, %367 ]
  br i1 %75, label %361, label %372
372:
  br label %361
373:
  %374 = phi i64 [ %375, %373 ], [ 0, %361 ]
  %375 = add nuw nsw i64 %374, 1
  %376 = mul i64 %374, %31
  %377 = getelementptr i64, ptr %29, i64 %376
  store i64 %109, ptr %377, align 8
  %378 = getelementptr i8, ptr %377, i64 8
  store i64 %374, ptr %378, align 8
  %379 = getelementptr i8, ptr %377, i64 16
  store i64 -1, ptr %379, align 8
  %380 = getelementptr i8, ptr %377, i64 24
  store i64 1, ptr %380, align 8
  %381 = getelementptr i8, ptr %377, i64 40
  %382 = icmp eq i64 %30, %375
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %381, i8 0, i64 16, i1 false)
  br i1 %382, label %110, label %373
383:
  %384 = phi i64 [ %388, %383 ], [ 0, %110 ]
  %385 = shl i64 %384, 2
  %386 = getelementptr i8, ptr %1267, i64 %385
  %387 = load i32, ptr %386, align 4
  %388 = add nuw nsw i64 %384, 1
  %389 = sext i32 %387 to i64
  %390 = icmp slt i32 %387, 0
  %391 = select i1 %390, i64 %40, i64 0
  %392 = add i64 %391, %389
  %393 = mul i64 %392, %41
  %394 = getelementptr i8, ptr %82, i64 %393
  store i8 0, ptr %394, align 1
  %395 = icmp eq i64 %1265, %388
  br i1 %395, label %111, label %383
396:
  %397 = phi i64 [ %398, %396 ], [ 0, %111 ]
  %398 = add nuw nsw i64 %397, 1
  %399 = load i32, ptr %1267, align 4
  %400 = sext i32 %399 to i64
  %401 = icmp slt i32 %399, 0
  %402 = select i1 %401, i64 %40, i64 0
  %403 = add i64 %402, %400
  %404 = mul i64 %403, %41
  %405 = getelementptr i8, ptr %39, i64 %404
  %406 = getelementptr i8, ptr %405, i64 %397
  %407 = trunc i64 %397 to i8
  store i8 %407, ptr %406, align 1
  %408 = icmp eq i64 %34, %398
  br i1 %408, label %112, label %396
409:
  %410 = sdiv i64 %129, %10
  %411 = srem i64 %129, %10
  %412 = xor i64 %411, %10
  %413 = icmp slt i64 %412, 0
  %414 = icmp ne i64 %411, 0
  %415 = and i1 %414, %413
  %416 = sext i1 %415 to i64
  %417 = add nsw i64 %410, %416
  %418 = freeze i64 %417
  %419 = icmp slt i64 %418, 0
  %420 = select i1 %419, i64 %3, i64 0
  %421 = getelementptr i64, ptr %2, i64 %418
  %422 = getelementptr i64, ptr %421, i64 %420
  %423 = icmp sgt i64 %412, -1
  %424 = icmp eq i64 %411, 0
  %425 = or i1 %424, %423
  %426 = zext i1 %425 to i64
  %427 = add nsw i64 %410, %426
  %428 = freeze i64 %427
  %429 = icmp slt i64 %428, 0
  %430 = select i1 %429, i64 %3, i64 0
  br label %431
431:
  %432 = phi i64 [ %428, %409 ], [ 1, %123 ]
  %433 = phi ptr [ %422, %409 ], [ %2, %123 ]
  %434 = phi i64 [ %430, %409 ], [ 0, %123 ]
  %435 = load i64, ptr %433, align 8
  %436 = getelementptr i64, ptr %2, i64 %432
  %437 = getelementptr i64, ptr %436, i64 %434
  %438 = load i64, ptr %437, align 8
  %439 = sub i64 %438, %435
  %440 = icmp slt i64 %439, 1
  br i1 %440, label %317, label %441
441:
  %442 = getelementptr i32, ptr %13, i64 %129
  %443 = getelementptr i32, ptr %11, i64 %129
  %444 = icmp slt i32 %128, 0
  %445 = select i1 %444, i64 %12, i64 0
  %446 = getelementptr i32, ptr %443, i64 %445
  %447 = select i1 %444, i64 %14, i64 0
  %448 = getelementptr i32, ptr %442, i64 %447
  %449 = select i1 %444, i64 %40, i64 0
  %450 = add i64 %449, %129
  %451 = mul i64 %450, %41
  %452 = getelementptr i8, ptr %39, i64 %451
  br label %453
453:
  %454 = phi i64 [ %126, %441 ], [ %359, %357 ]
  %455 = phi i64 [ %124, %441 ], [ %358, %357 ]
  %456 = phi i64 [ %439, %441 ], [ %458, %357 ]
  %457 = phi i64 [ %435, %441 ], [ %459, %357 ]
  %458 = add nsw i64 %456, -1
  %459 = add i64 %457, 1
  br i1 %86, label %460, label %490
460:
  %461 = phi i64 [ %497, %490 ], [ 0, %453 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %462 = icmp slt i64 %457, 0
  %463 = select i1 %462, i64 %5, i64 0
  %464 = getelementptr i32, ptr %4, i64 %457
  %465 = getelementptr i32, ptr %464, i64 %463
  %466 = load i32, ptr %465, align 4
  %467 = sext i32 %466 to i64
  %468 = icmp slt i32 %466, 0
  %469 = select i1 %87, i1 true, i1 %468
  br i1 %469, label %470, label %471
470:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %498
471:
  %472 = mul nsw i64 %10, %467
  %473 = select i1 %462, i64 %7, i64 0
  %474 = getelementptr i32, ptr %6, i64 %457
  %475 = getelementptr i32, ptr %474, i64 %473
  %476 = load i32, ptr %475, align 4
  tail call fastcc void @1(ptr null)
  %477 = sext i32 %476 to i64
  %478 = icmp slt i32 %476, 0
  %479 = select i1 %478, i64 %9, i64 0
  %480 = add i64 %479, %477
  %481 = icmp slt i64 %461, 0
  %482 = select i1 %481, i64 %10, i64 0
  %483 = mul i64 %480, %10
  %484 = getelementptr i32, ptr %8, i64 %483
  %485 = getelementptr i32, ptr %484, i64 %461
  %486 = getelementptr i32, ptr %485, i64 %482
  %487 = load i32, ptr %486, align 4
  tail call fastcc void @1(ptr null)
  %488 = sext i32 %487 to i64
  %489 = add nsw i64 %472, %488
  br label %498
490:
  %491 = srem i64 %129, %10
  %492 = xor i64 %491, %10
  %493 = icmp slt i64 %492, 0
  %494 = icmp ne i64 %491, 0
  %495 = and i1 %494, %493
  %496 = select i1 %495, i64 %10, i64 0
  %497 = add i64 %496, %491
  br label %460
498:
  %499 = phi i64 [ %467, %470 ], [ %489, %471 ]
  %500 = icmp slt i64 %499, 0
  br i1 %500, label %357, label %131
501:
  %502 = phi i64 [ 0, %152 ], [ %503, %501 ]
  %503 = add nuw nsw i64 %502, 1
  %504 = getelementptr i8, ptr %452, i64 %502
  %505 = load i8, ptr %504, align 1
  %506 = getelementptr i32, ptr %158, i64 %502
  %507 = load i32, ptr %506, align 4
  %508 = sext i32 %507 to i64
  %509 = icmp slt i32 %507, 0
  %510 = select i1 %509, i64 %41, i64 0
  %511 = getelementptr i8, ptr %147, i64 %510
  %512 = getelementptr i8, ptr %511, i64 %508
  store i8 %505, ptr %512, align 1
  %513 = icmp eq i64 %34, %503
  br i1 %513, label %159, label %501
514:
  %515 = phi i64 [ 0, %169 ], [ %516, %514 ]
  %516 = add nuw nsw i64 %515, 1
  %517 = getelementptr i32, ptr %175, i64 %515
  %518 = load i32, ptr %517, align 4
  %519 = sext i32 %518 to i64
  %520 = icmp slt i32 %518, 0
  %521 = select i1 %520, i64 %41, i64 0
  %522 = getelementptr i8, ptr %147, i64 %521
  %523 = getelementptr i8, ptr %522, i64 %519
  %524 = load i8, ptr %523, align 1
  %525 = getelementptr i8, ptr %452, i64 %515
  %526 = load i8, ptr %525, align 1
  %527 = zext i8 %526 to i64
  %528 = getelementptr i32, ptr %365, i64 %527
  %529 = zext i8 %524 to i32
  store i32 %529, ptr %528, align 4
  %530 = icmp eq i64 %34, %516
  br i1 %530, label %176, label %514
531:
  %532 = phi i64 [ %533, %531 ], [ 0, %321 ]
  %533 = add nuw nsw i64 %532, 1
  %534 = mul i64 %532, %31
  %535 = getelementptr i64, ptr %29, i64 %534
  %536 = getelementptr i8, ptr %535, i64 24
  store i64 0, ptr %536, align 8
  %537 = icmp eq i64 %30, %533
  br i1 %537, label %538, label %531
538:
  %539 = phi i64 [ %540, %346 ], [ 0, %531 ]
  %540 = add nuw nsw i64 %539, 1
  tail call fastcc void @0(ptr null)
  %541 = mul i64 %539, %31
  %542 = getelementptr i64, ptr %29, i64 %541
  %543 = getelementptr i8, ptr %542, i64 8
  %544 = load i64, ptr %543, align 8
  %545 = icmp eq i64 %544, %539
  br i1 %545, label %346, label %322
546:
  tail call fastcc void @1(ptr null)
  br label %547
547:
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %548 = load i64, ptr %19, align 8
  %549 = load i64, ptr %68, align 8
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %550 = icmp sgt i64 %548, 3
  %551 = and i64 %548, 2
  %552 = icmp eq i64 %551, 0
  %553 = and i64 %548, 1
  %554 = icmp eq i64 %553, 0
  %555 = tail call i64 @llvm.usub.sat.i64(i64 %548, i64 12)
  %556 = icmp sgt i64 %555, 0
  %557 = shl nsw i64 %555, 3
  %558 = sub nsw i64 %548, %555
  %559 = add nsw i64 %558, -4
  %560 = shl i64 %559, 2
  %561 = and i64 %560, -8
  %562 = shl i64 %559, 3
  br label %563
563:
  %564 = phi i64 [ 0, %547 ], [ %569, %843 ]
  %565 = phi i64 [ 0, %547 ], [ %844, %843 ]
  %566 = phi i64 [ 0, %547 ], [ %608, %843 ]
  %567 = icmp eq i64 %564, %1266
  br i1 %567, label %956, label %568
568:
  %569 = add nuw i64 %564, 1
  %570 = getelementptr i32, ptr %1267, i64 %564
  %571 = load i32, ptr %570, align 4
  %572 = sext i32 %571 to i64
  br i1 %86, label %851, label %856
573:
  %574 = phi i64 [ %575, %573 ], [ 0, %851 ]
  %575 = add nuw nsw i64 %574, 1
  %576 = getelementptr i64, ptr %21, i64 %574
  %577 = getelementptr i8, ptr %576, i64 16
  %578 = load i64, ptr %577, align 8
  %579 = icmp slt i64 %852, %578
  br i1 %579, label %580, label %573
580:
  %581 = phi i64 [ 0, %851 ], [ %575, %573 ]
  %582 = mul i64 %581, %20
  %583 = getelementptr i64, ptr %19, i64 %582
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
  %591 = getelementptr i64, ptr %21, i64 %581
  %592 = load i64, ptr %591, align 8
  %593 = sub nsw i64 %852, %592
  store i64 0, ptr %60, align 8
  call fastcc void @3(ptr %60, ptr readonly %583, ptr readonly %22, i64 %593)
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
  %602 = select i1 %601, i64 %40, i64 0
  %603 = add i64 %602, %572
  %604 = mul i64 %603, %41
  %605 = getelementptr i8, ptr %39, i64 %604
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %61, align 8
  call fastcc void @5(ptr %61, ptr null, ptr readonly %605, i64 %93, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %606 = load i64, ptr %61, align 8
  tail call fastcc void @1(ptr null)
  br label %607
607:
  %608 = phi i64 [ %606, %600 ], [ %566, %599 ]
  %609 = load i64, ptr %94, align 8
  %610 = shl nsw i64 %609, 3
  %611 = icmp eq i64 %609, 0
  br i1 %611, label %1302, label %867
612:
  br i1 %556, label %613, label %646
613:
  %614 = phi i64 [ %643, %613 ], [ 0, %612 ]
  %615 = phi i64 [ %644, %613 ], [ 0, %612 ]
  %616 = shl nsw i64 %615, 3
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
  %643 = or i64 %614, %642
  %644 = add nuw nsw i64 %615, 12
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
  %685 = phi i64 [ %683, %676 ], [ 0, %675 ]
  %686 = phi i64 [ 16, %676 ], [ 0, %675 ]
  br i1 %554, label %901, label %687
687:
  %688 = add i64 %686, %897
  %689 = inttoptr i64 %688 to ptr
  %690 = load i64, ptr %689, align 8
  %691 = add i64 %686, %900
  %692 = inttoptr i64 %691 to ptr
  %693 = load i64, ptr %692, align 8
  %694 = icmp ne i64 %690, %693
  %695 = zext i1 %694 to i64
  %696 = or i64 %685, %695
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
  call fastcc void @4(ptr %62, i64 %708, i64 %709, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %24)
  %710 = load i64, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %885, label %904, label %913
711:
  store i64 %549, ptr %910, align 8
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
  %723 = select i1 %722, i64 %30, i64 0
  %724 = add i64 %723, %721
  %725 = mul i64 %724, %31
  %726 = getelementptr i64, ptr %29, i64 %725
  %727 = getelementptr i8, ptr %726, i64 8
  %728 = load i64, ptr %727, align 8
  %729 = icmp slt i64 %728, 0
  %730 = select i1 %729, i64 %30, i64 0
  %731 = add i64 %730, %728
  %732 = mul i64 %731, %31
  %733 = getelementptr i64, ptr %29, i64 %732
  %734 = getelementptr i8, ptr %733, i64 8
  %735 = load i64, ptr %734, align 8
  store i64 %735, ptr %727, align 8
  %736 = icmp slt i64 %735, 0
  %737 = select i1 %736, i64 %30, i64 0
  %738 = add i64 %737, %735
  %739 = mul i64 %738, %31
  %740 = getelementptr i64, ptr %29, i64 %739
  %741 = getelementptr i8, ptr %740, i64 8
  %742 = load i64, ptr %741, align 8
  %743 = icmp eq i64 %742, %735
  br i1 %743, label %744, label %720
744:
  %745 = phi i64 [ %909, %711 ], [ %909, %716 ], [ %739, %720 ]
  %746 = phi i64 [ %905, %711 ], [ %905, %716 ], [ %735, %720 ]
  tail call fastcc void @1(ptr null)
  %747 = getelementptr i64, ptr %29, i64 %745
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
  %766 = select i1 %765, i64 %30, i64 0
  %767 = add i64 %766, %764
  %768 = mul i64 %767, %31
  %769 = getelementptr i64, ptr %29, i64 %768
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
  %782 = select i1 %781, i64 %5, i64 0
  %783 = getelementptr i32, ptr %4, i64 %698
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
  %791 = mul nsw i64 %10, %786
  %792 = select i1 %781, i64 %7, i64 0
  %793 = getelementptr i32, ptr %6, i64 %698
  %794 = getelementptr i32, ptr %793, i64 %792
  %795 = load i32, ptr %794, align 4
  tail call fastcc void @1(ptr null)
  %796 = sext i32 %795 to i64
  %797 = icmp slt i32 %795, 0
  %798 = select i1 %797, i64 %9, i64 0
  %799 = add i64 %798, %796
  %800 = mul i64 %799, %10
  %801 = getelementptr i32, ptr %888, i64 %800
  %802 = load i32, ptr %801, align 4
  tail call fastcc void @1(ptr null)
  %803 = sext i32 %802 to i64
  %804 = add nsw i64 %791, %803
  br label %932
805:
  %806 = getelementptr i32, ptr %11, i64 %933
  %807 = load i32, ptr %806, align 4
  %808 = load i32, ptr %891, align 4
  %809 = icmp eq i32 %807, %808
  br i1 %809, label %810, label %816
810:
  %811 = getelementptr i32, ptr %13, i64 %933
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
  %827 = getelementptr i8, ptr %29, i64 %826
  br label %935
828:
  %829 = getelementptr i8, ptr %946, i64 48
  %830 = load i64, ptr %829, align 8
  %831 = icmp eq i64 %830, 0
  br i1 %831, label %832, label %840
832:
  %833 = icmp slt i64 %936, 0
  %834 = select i1 %833, i64 %30, i64 0
  %835 = add i64 %834, %936
  %836 = mul i64 %835, %31
  %837 = getelementptr i64, ptr %29, i64 %836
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
  %857 = sdiv i64 %572, %10
  %858 = srem i64 %572, %10
  %859 = xor i64 %858, %10
  %860 = icmp slt i64 %859, 0
  %861 = icmp ne i64 %858, 0
  %862 = and i1 %861, %860
  %863 = sext i1 %862 to i64
  %864 = add nsw i64 %857, %863
  %865 = select i1 %862, i64 %10, i64 0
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
  %875 = getelementptr i32, ptr %13, i64 %572
  %876 = getelementptr i32, ptr %11, i64 %572
  %877 = getelementptr i32, ptr %8, i64 %853
  %878 = getelementptr i64, ptr %2, i64 %852
  %879 = icmp slt i64 %852, 0
  %880 = select i1 %879, i64 %3, i64 0
  %881 = getelementptr i64, ptr %878, i64 %880
  %882 = load i64, ptr %881, align 8
  %883 = add nsw i64 %882, -1
  %884 = load i64, ptr %95, align 8
  %885 = icmp slt i64 %608, 1
  %886 = icmp slt i64 %853, 0
  %887 = select i1 %886, i64 %10, i64 0
  %888 = getelementptr i32, ptr %877, i64 %887
  %889 = icmp slt i32 %571, 0
  %890 = select i1 %889, i64 %12, i64 0
  %891 = getelementptr i32, ptr %876, i64 %890
  %892 = select i1 %889, i64 %14, i64 0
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
  %902 = phi i64 [ %674, %646 ], [ %696, %687 ], [ %685, %684 ]
  %903 = icmp eq i64 %902, 0
  br i1 %903, label %848, label %697
904:
  %905 = phi i64 [ %710, %705 ], [ %930, %913 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %906 = icmp slt i64 %905, 0
  %907 = select i1 %906, i64 %30, i64 0
  %908 = add i64 %907, %905
  %909 = mul i64 %908, %31
  %910 = getelementptr i64, ptr %29, i64 %909
  %911 = load i64, ptr %910, align 8
  %912 = icmp eq i64 %911, %549
  br i1 %912, label %716, label %711
913:
  %914 = phi i64 [ %930, %913 ], [ %710, %705 ]
  %915 = phi i64 [ %916, %913 ], [ 0, %705 ]
  %916 = add nuw nsw i64 %915, 1
  %917 = getelementptr i32, ptr %78, i64 %915
  %918 = load i32, ptr %917, align 4
  %919 = sext i32 %918 to i64
  %920 = icmp slt i64 %914, 0
  %921 = select i1 %920, i64 %36, i64 0
  %922 = add i64 %921, %914
  %923 = icmp slt i32 %918, 0
  %924 = select i1 %923, i64 %37, i64 0
  %925 = mul i64 %922, %37
  %926 = getelementptr i32, ptr %35, i64 %925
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
  %939 = mul i64 %937, %31
  %940 = getelementptr i64, ptr %827, i64 %939
  %941 = load i64, ptr %940, align 8
  %942 = icmp slt i64 %941, 0
  %943 = select i1 %942, i64 %30, i64 0
  %944 = add i64 %943, %941
  %945 = mul i64 %944, %31
  %946 = getelementptr i64, ptr %29, i64 %945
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
  br i1 %959, label %960, label %1242
960:
  %961 = load i64, ptr %90, align 8
  %962 = icmp slt i64 %961, 1
  br i1 %962, label %1236, label %1303
963:
  %964 = getelementptr i8, ptr %1315, i64 48
  %965 = load i64, ptr %964, align 8
  %966 = icmp eq i64 %965, 0
  br label %967
967:
  %968 = phi i1 [ %966, %963 ], [ false, %1303 ]
  %969 = or i1 %1304, %968
  %970 = icmp eq i64 %961, %1306
  br i1 %970, label %971, label %1303
971:
  br i1 %969, label %972, label %1236
972:
  tail call fastcc void @0(ptr null)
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
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %973 = load i64, ptr %19, align 8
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
  %990 = getelementptr i64, ptr %21, i64 %988
  %991 = getelementptr i8, ptr %990, i64 16
  %992 = load i64, ptr %991, align 8
  %993 = icmp slt i64 %1139, %992
  br i1 %993, label %994, label %987
994:
  %995 = phi i64 [ 0, %1138 ], [ %989, %987 ]
  %996 = mul i64 %995, %20
  %997 = getelementptr i64, ptr %19, i64 %996
  tail call fastcc void @0(ptr null)
  %998 = getelementptr i64, ptr %21, i64 %995
  %999 = load i64, ptr %998, align 8
  %1000 = sub nsw i64 %1139, %999
  store i64 0, ptr %57, align 8
  call fastcc void @3(ptr %57, ptr readonly %997, ptr readonly %22, i64 %1000)
  %1001 = load i64, ptr %57, align 8
  tail call fastcc void @1(ptr null)
  br i1 %69, label %1002, label %1009
1002:
  %1003 = icmp slt i32 %1136, 0
  %1004 = select i1 %1003, i64 %40, i64 0
  %1005 = add i64 %1004, %1137
  %1006 = mul i64 %1005, %41
  %1007 = getelementptr i8, ptr %39, i64 %1006
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %58, align 8
  call fastcc void @5(ptr %58, ptr null, ptr readonly %1007, i64 %93, ptr null, ptr %76, i64 %48, ptr null, ptr %78, i64 %48)
  %1008 = load i64, ptr %58, align 8
  tail call fastcc void @1(ptr null)
  br label %1009
1009:
  %1010 = phi i64 [ %1008, %1002 ], [ %1132, %994 ]
  %1011 = load i64, ptr %94, align 8
  %1012 = shl nsw i64 %1011, 3
  %1013 = icmp eq i64 %1011, 0
  br i1 %1013, label %1319, label %1151
1014:
  %1015 = load i64, ptr %96, align 8
  br i1 %974, label %1016, label %1079
1016:
  br i1 %980, label %1017, label %1050
1017:
  %1018 = phi i64 [ %1047, %1017 ], [ 0, %1016 ]
  %1019 = phi i64 [ %1048, %1017 ], [ 0, %1016 ]
  %1020 = shl nsw i64 %1019, 3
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
  %1047 = or i64 %1018, %1046
  %1048 = add nuw nsw i64 %1019, 12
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
  %1089 = phi i64 [ %1087, %1080 ], [ 0, %1079 ]
  %1090 = phi i64 [ 16, %1080 ], [ 0, %1079 ]
  br i1 %978, label %1173, label %1091
1091:
  %1092 = add i64 %1090, %1164
  %1093 = inttoptr i64 %1092 to ptr
  %1094 = load i64, ptr %1093, align 8
  %1095 = add i64 %1090, %1015
  %1096 = inttoptr i64 %1095 to ptr
  %1097 = load i64, ptr %1096, align 8
  %1098 = icmp ne i64 %1094, %1097
  %1099 = zext i1 %1098 to i64
  %1100 = or i64 %1089, %1099
  br label %1173
1101:
  %1102 = load i64, ptr %98, align 8
  %1103 = shl nsw i64 %1102, 3
  %1104 = add nsw i64 %1103, %1164
  %1105 = load i64, ptr %99, align 8
  store i64 0, ptr %59, align 8
  call fastcc void @4(ptr %59, i64 %1104, i64 %1105, ptr %23, i64 %24, i64 %25, ptr %26, i64 %27, i64 %24)
  %1106 = load i64, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1160, label %1176, label %1186
1107:
  %1108 = phi i1 [ %1235, %1229 ], [ %1162, %1173 ], [ %1162, %1161 ]
  %1109 = icmp samesign ugt i64 %1163, 1
  br i1 %1109, label %1161, label %1110
1110:
  %1111 = select i1 %1108, i32 -1, i32 %52
  %1112 = icmp slt i32 %1136, 0
  %1113 = select i1 %1112, i64 %12, i64 0
  %1114 = getelementptr i32, ptr %11, i64 %1113
  %1115 = getelementptr i32, ptr %1114, i64 %1137
  store i32 %1111, ptr %1115, align 4
  br i1 %1108, label %1129, label %1121
1116:
  %1117 = icmp slt i32 %1136, 0
  %1118 = select i1 %1117, i64 %12, i64 0
  %1119 = getelementptr i32, ptr %11, i64 %1118
  %1120 = getelementptr i32, ptr %1119, i64 %1137
  store i32 %52, ptr %1120, align 4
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
  %1130 = icmp eq i64 %1265, %1134
  br i1 %1130, label %1320, label %1131
1131:
  %1132 = phi i64 [ 0, %972 ], [ %1010, %1129 ]
  %1133 = phi i64 [ 0, %972 ], [ %1134, %1129 ]
  %1134 = add nuw nsw i64 %1133, 1
  %1135 = getelementptr i32, ptr %1267, i64 %1133
  %1136 = load i32, ptr %1135, align 4
  %1137 = sext i32 %1136 to i64
  br i1 %86, label %1138, label %1142
1138:
  %1139 = phi i64 [ %1150, %1142 ], [ 0, %1131 ]
  %1140 = load i64, ptr %91, align 8
  %1141 = icmp slt i64 %1139, %1140
  br i1 %1141, label %994, label %987
1142:
  %1143 = sdiv i64 %1137, %10
  %1144 = srem i64 %1137, %10
  %1145 = xor i64 %1144, %10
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
  %1174 = phi i64 [ %1078, %1050 ], [ %1100, %1091 ], [ %1089, %1088 ]
  %1175 = icmp eq i64 %1174, 0
  br i1 %1175, label %1107, label %1101
1176:
  %1177 = phi i64 [ %1106, %1101 ], [ %1203, %1186 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1178 = icmp slt i64 %1177, 0
  %1179 = select i1 %1178, i64 %30, i64 0
  %1180 = add i64 %1179, %1177
  %1181 = mul i64 %1180, %31
  %1182 = getelementptr i64, ptr %29, i64 %1181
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
  %1194 = select i1 %1193, i64 %36, i64 0
  %1195 = add i64 %1194, %1187
  %1196 = icmp slt i32 %1191, 0
  %1197 = select i1 %1196, i64 %37, i64 0
  %1198 = mul i64 %1195, %37
  %1199 = getelementptr i32, ptr %35, i64 %1198
  %1200 = getelementptr i32, ptr %1199, i64 %1197
  %1201 = getelementptr i32, ptr %1200, i64 %1192
  %1202 = load i32, ptr %1201, align 4
  %1203 = sext i32 %1202 to i64
  %1204 = icmp eq i64 %1010, %1189
  br i1 %1204, label %1176, label %1186
1205:
  %1206 = phi i64 [ %1220, %1205 ], [ %1177, %1176 ]
  %1207 = icmp slt i64 %1206, 0
  %1208 = select i1 %1207, i64 %30, i64 0
  %1209 = add i64 %1208, %1206
  %1210 = mul i64 %1209, %31
  %1211 = getelementptr i64, ptr %29, i64 %1210
  %1212 = getelementptr i8, ptr %1211, i64 8
  %1213 = load i64, ptr %1212, align 8
  %1214 = icmp slt i64 %1213, 0
  %1215 = select i1 %1214, i64 %30, i64 0
  %1216 = add i64 %1215, %1213
  %1217 = mul i64 %1216, %31
  %1218 = getelementptr i64, ptr %29, i64 %1217
  %1219 = getelementptr i8, ptr %1218, i64 8
  %1220 = load i64, ptr %1219, align 8
  store i64 %1220, ptr %1212, align 8
  %1221 = icmp slt i64 %1220, 0
  %1222 = select i1 %1221, i64 %30, i64 0
  %1223 = add i64 %1222, %1220
  %1224 = mul i64 %1223, %31
  %1225 = getelementptr i64, ptr %29, i64 %1224
  %1226 = getelementptr i8, ptr %1225, i64 8
  %1227 = load i64, ptr %1226, align 8
  %1228 = icmp eq i64 %1227, %1220
  br i1 %1228, label %1229, label %1205
1229:
  %1230 = phi i64 [ %1181, %1176 ], [ %1224, %1205 ]
  tail call fastcc void @1(ptr null)
  %1231 = getelementptr i64, ptr %29, i64 %1230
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
  %1239 = tail call i64 @llvm.smax.i64(i64 %1265, i64 1)
  br label %1321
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
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %953
1241:
  tail call fastcc void @1(ptr null)
  br label %1242
1242:
  tail call fastcc void @1(ptr null)
  %1243 = icmp sgt i64 %1246, 1
  br i1 %1243, label %1244, label %1240
1244:
  %1245 = phi i64 [ %64, %67 ], [ %1248, %1242 ]
  %1246 = phi i64 [ %65, %67 ], [ %1247, %1242 ]
  %1247 = add nsw i64 %1246, -1
  %1248 = add i64 %1245, 1
  store i64 %1245, ptr %55, align 8
  %1249 = icmp slt i64 %1245, -1
  %1250 = select i1 %1249, i64 %18, i64 0
  %1251 = getelementptr i64, ptr %17, i64 %1245
  %1252 = getelementptr i8, ptr %1251, i64 8
  %1253 = getelementptr i64, ptr %1252, i64 %1250
  %1254 = load i64, ptr %1253, align 8
  %1255 = icmp slt i64 %1245, 0
  %1256 = select i1 %1255, i64 %18, i64 0
  %1257 = getelementptr i64, ptr %1251, i64 %1256
  %1258 = load i64, ptr %1257, align 8
  %1259 = icmp slt i64 %1258, 0
  %1260 = select i1 %1259, i64 %16, i64 0
  %1261 = add i64 %1260, %1258
  %1262 = icmp slt i64 %1261, 0
  br i1 %1262, label %1269, label %1270
1263:
  %1264 = phi i64 [ %16, %1284 ], [ %1282, %1281 ]
  %1265 = sub i64 %1264, %1275
  %1266 = tail call i64 @llvm.smax.i64(i64 %1265, i64 0)
  %1267 = getelementptr i32, ptr %15, i64 %1275
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1268 = icmp sgt i64 %1265, 0
  br i1 %1268, label %1285, label %1241
1269:
  br label %1270
1270:
  %1271 = phi i64 [ 0, %1269 ], [ %1261, %1244 ]
  %1272 = icmp slt i64 %1261, %16
  br i1 %1272, label %1274, label %1273
1273:
  br label %1274
1274:
  %1275 = phi i64 [ %16, %1273 ], [ %1271, %1270 ]
  %1276 = icmp slt i64 %1254, 0
  %1277 = select i1 %1276, i64 %16, i64 0
  %1278 = add i64 %1277, %1254
  %1279 = icmp slt i64 %1278, 0
  br i1 %1279, label %1280, label %1281
1280:
  br label %1281
1281:
  %1282 = phi i64 [ 0, %1280 ], [ %1278, %1274 ]
  %1283 = icmp slt i64 %1278, %16
  br i1 %1283, label %1263, label %1284
1284:
  br label %1263
1285:
  %1286 = phi i1 [ %1300, %1285 ], [ false, %1263 ]
  %1287 = phi i64 [ %1291, %1285 ], [ 0, %1263 ]
  %1288 = shl i64 %1287, 2
  %1289 = getelementptr i8, ptr %1267, i64 %1288
  %1290 = load i32, ptr %1289, align 4
  %1291 = add nuw nsw i64 %1287, 1
  %1292 = sext i32 %1290 to i64
  %1293 = icmp slt i32 %1290, 0
  %1294 = select i1 %1293, i64 %50, i64 0
  %1295 = getelementptr i8, ptr %49, i64 %1292
  %1296 = getelementptr i8, ptr %1295, i64 %1294
  %1297 = load i8, ptr %1296, align 1
  %1298 = and i8 %1297, 4
  %1299 = icmp ne i8 %1298, 0
  %1300 = or i1 %1286, %1299
  %1301 = icmp eq i64 %1291, %1265
  br i1 %1301, label %104, label %1285
1302:
  store ptr null, ptr %1, align 8
  br label %953
1303:
  %1304 = phi i1 [ %969, %967 ], [ false, %960 ]
  %1305 = phi i64 [ %1306, %967 ], [ 0, %960 ]
  %1306 = add nuw nsw i64 %1305, 1
  %1307 = mul i64 %1305, %31
  %1308 = getelementptr i64, ptr %29, i64 %1307
  %1309 = getelementptr i8, ptr %1308, i64 56
  %1310 = load i64, ptr %1309, align 8
  %1311 = icmp slt i64 %1310, 0
  %1312 = select i1 %1311, i64 %30, i64 0
  %1313 = add i64 %1312, %1310
  %1314 = mul i64 %1313, %31
  %1315 = getelementptr i64, ptr %29, i64 %1314
  %1316 = getelementptr i8, ptr %1315, i64 32
  %1317 = load i64, ptr %1316, align 8
  %1318 = icmp eq i64 %1317, 2
  br i1 %1318, label %963, label %967
1319:
  tail call fastcc void @1(ptr null)
  store ptr null, ptr %1, align 8
  br label %953
1320:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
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
1321:
  %1322 = phi i64 [ %1326, %1321 ], [ 0, %1236 ]
  %1323 = shl i64 %1322, 2
  %1324 = getelementptr i8, ptr %1267, i64 %1323
  %1325 = load i32, ptr %1324, align 4
  %1326 = add nuw nsw i64 %1322, 1
  %1327 = sext i32 %1325 to i64
  %1328 = icmp slt i32 %1325, 0
  %1329 = select i1 %1328, i64 %50, i64 0
  %1330 = getelementptr i8, ptr %49, i64 %1327
  %1331 = getelementptr i8, ptr %1330, i64 %1329
  %1332 = load i8, ptr %1331, align 1
  %1333 = or i8 %1332, 16
  store i8 %1333, ptr %1331, align 1
  %1334 = load i64, ptr %102, align 8
  %1335 = select i1 %1328, i64 %12, i64 0
  %1336 = getelementptr i32, ptr %11, i64 %1327
  %1337 = getelementptr i32, ptr %1336, i64 %1335
  %1338 = trunc i64 %1334 to i32
  %1339 = xor i32 %1338, -1
  store i32 %1339, ptr %1337, align 4
  %1340 = icmp eq i64 %1326, %1239
  br i1 %1340, label %1242, label %1321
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
define i64 @mark_fair(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, i64 %19, ptr readonly %20, i64 %21, ptr readonly %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr %30, i64 %31, i64 %32, ptr readonly %33, i64 %34, i64 %35, ptr readonly %36, i64 %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, ptr %48, i64 %49, i64 %50, ptr %51, i64 %52, i64 %53, i64 %54, ptr writeonly %55, i64 %56, ptr %57, i64 %58) nounwind {
  %60 = alloca i64, align 8
  %61 = alloca ptr, align 8
  %62 = trunc i64 %54 to i32
  call fastcc void @2(ptr %60, ptr %61, ptr %0, i64 %1, ptr %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %19, ptr %20, ptr %22, ptr %24, i64 %25, i64 %26, ptr %27, i64 %28, i64 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, ptr %36, i64 %37, i64 %38, i64 %39, ptr %40, i64 %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, ptr %48, i64 %50, ptr %51, i64 %52, i64 %53, i32 %62, ptr %55, i64 %56, ptr %57)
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
  br i1 %22, label %23, label %27
23:
  %24 = icmp eq i64 %8, 0
  %25 = icmp ne i64 %8, -1
  %26 = icmp eq i64 %8, 1
  br label %28
27:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %243
28:
  %29 = phi i64 [ %112, %111 ], [ 0, %23 ]
  %30 = phi i64 [ %113, %111 ], [ 0, %23 ]
  %31 = phi i64 [ %63, %111 ], [ 0, %23 ]
  %32 = phi i64 [ %115, %111 ], [ 0, %23 ]
  %33 = phi i64 [ %114, %111 ], [ 0, %23 ]
  %34 = icmp slt i64 %32, %14
  br i1 %34, label %35, label %61
35:
  %36 = getelementptr i64, ptr %13, i64 %32
  %37 = load i64, ptr %36, align 8
  %38 = sub i64 %37, %31
  %39 = mul i64 %38, %8
  %40 = icmp slt i64 %39, 1
  br i1 %40, label %61, label %41
41:
  %42 = mul nsw i64 %31, %8
  br label %119
43:
  %44 = select i1 %136, i64 %16, i64 0
  %45 = getelementptr i32, ptr %15, i64 %135
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = icmp eq i32 %47, 0
  br i1 %48, label %49, label %56
49:
  store i32 -1, ptr %46, align 4
  %50 = icmp slt i64 %120, 0
  %51 = select i1 %50, i64 %18, i64 0
  %52 = getelementptr i32, ptr %17, i64 %120
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %135 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %120, 1
  br label %56
56:
  %57 = phi i64 [ %120, %43 ], [ %55, %49 ], [ %120, %132 ]
  %58 = icmp samesign ugt i64 %121, 1
  br i1 %58, label %119, label %59
59:
  %60 = load i64, ptr %36, align 8
  br label %61
61:
  %62 = phi i64 [ %30, %28 ], [ %30, %35 ], [ %57, %59 ]
  %63 = phi i64 [ %31, %28 ], [ %37, %35 ], [ %60, %59 ]
  %64 = icmp slt i64 %29, %62
  br i1 %64, label %65, label %111
65:
  %66 = phi i64 [ %75, %108 ], [ %29, %61 ]
  %67 = phi i64 [ %109, %108 ], [ %62, %61 ]
  %68 = phi i64 [ %91, %108 ], [ %33, %61 ]
  %69 = icmp slt i64 %66, 0
  %70 = select i1 %69, i64 %18, i64 0
  %71 = getelementptr i32, ptr %17, i64 %66
  %72 = getelementptr i32, ptr %71, i64 %70
  %73 = load i32, ptr %72, align 4
  %74 = sext i32 %73 to i64
  %75 = add i64 %66, 1
  %76 = icmp slt i32 %73, 0
  %77 = select i1 %76, i64 %10, i64 0
  %78 = getelementptr i8, ptr %9, i64 %77
  %79 = getelementptr i8, ptr %78, i64 %74
  %80 = load i8, ptr %79, align 1
  %81 = and i8 %80, 24
  %82 = icmp eq i8 %81, 0
  br i1 %82, label %90, label %83
83:
  %84 = icmp slt i64 %68, 0
  %85 = select i1 %84, i64 %20, i64 0
  %86 = getelementptr i64, ptr %19, i64 %68
  %87 = getelementptr i64, ptr %86, i64 %85
  store i64 %74, ptr %87, align 8
  %88 = add nsw i64 %68, 1
  %89 = icmp eq i64 %88, %20
  br i1 %89, label %243, label %90
90:
  %91 = phi i64 [ %88, %83 ], [ %68, %65 ]
  br i1 %24, label %184, label %162
92:
  %93 = getelementptr i8, ptr %9, i64 %241
  %94 = load i8, ptr %93, align 1
  %95 = and i8 %94, 1
  %96 = icmp eq i8 %95, 0
  br i1 %96, label %105, label %97
97:
  %98 = getelementptr i32, ptr %15, i64 %241
  %99 = load i32, ptr %98, align 4
  %100 = icmp eq i32 %99, 0
  br i1 %100, label %101, label %105
101:
  store i32 %195, ptr %98, align 4
  %102 = getelementptr i32, ptr %17, i64 %197
  %103 = trunc i64 %241 to i32
  store i32 %103, ptr %102, align 4
  %104 = add nuw nsw i64 %197, 1
  br label %105
105:
  %106 = phi i64 [ %197, %97 ], [ %104, %101 ], [ %197, %92 ], [ %197, %240 ]
  %107 = icmp samesign ugt i64 %198, 1
  br i1 %107, label %196, label %108
108:
  %109 = phi i64 [ %67, %184 ], [ %106, %105 ]
  %110 = icmp eq i64 %75, %62
  br i1 %110, label %111, label %65
111:
  %112 = phi i64 [ %29, %61 ], [ %62, %108 ]
  %113 = phi i64 [ %62, %61 ], [ %109, %108 ]
  %114 = phi i64 [ %33, %61 ], [ %91, %108 ]
  %115 = add nuw nsw i64 %32, 1
  %116 = icmp slt i64 %115, %14
  %117 = icmp slt i64 %112, %113
  %118 = select i1 %116, i1 true, i1 %117
  br i1 %118, label %28, label %243
119:
  %120 = phi i64 [ %57, %56 ], [ %30, %41 ]
  %121 = phi i64 [ %123, %56 ], [ %39, %41 ]
  %122 = phi i64 [ %124, %56 ], [ %42, %41 ]
  %123 = add nsw i64 %121, -1
  %124 = add i64 %122, 1
  br i1 %24, label %132, label %125
125:
  %126 = icmp ne i64 %122, -9223372036854775808
  %127 = or i1 %25, %126
  br i1 %127, label %143, label %128
128:
  %129 = load i32, ptr %11, align 4
  %130 = sext i32 %129 to i64
  %131 = sub nsw i64 0, %130
  br label %132
132:
  %133 = phi i64 [ %131, %128 ], [ %159, %143 ], [ 0, %119 ]
  %134 = phi i64 [ 0, %128 ], [ %161, %143 ], [ 0, %119 ]
  %135 = add nsw i64 %134, %133
  %136 = icmp slt i64 %135, 0
  %137 = select i1 %136, i64 %10, i64 0
  %138 = getelementptr i8, ptr %9, i64 %135
  %139 = getelementptr i8, ptr %138, i64 %137
  %140 = load i8, ptr %139, align 1
  %141 = and i8 %140, 3
  %142 = icmp eq i8 %141, 3
  br i1 %142, label %43, label %56
143:
  %144 = sdiv i64 %122, %8
  %145 = srem i64 %122, %8
  %146 = xor i64 %145, %8
  %147 = icmp slt i64 %146, 0
  %148 = icmp ne i64 %145, 0
  %149 = and i1 %148, %147
  %150 = sext i1 %149 to i64
  %151 = add i64 %144, %150
  %152 = freeze i64 %151
  %153 = icmp slt i64 %152, 0
  %154 = select i1 %153, i64 %12, i64 0
  %155 = getelementptr i32, ptr %11, i64 %152
  %156 = getelementptr i32, ptr %155, i64 %154
  %157 = load i32, ptr %156, align 4
  %158 = sext i32 %157 to i64
  %159 = mul nsw i64 %8, %158
  %160 = select i1 %149, i64 %8, i64 0
  %161 = add i64 %160, %145
  br label %132
162:
  %163 = sdiv i64 %74, %8
  %164 = srem i64 %74, %8
  %165 = xor i64 %164, %8
  %166 = icmp slt i64 %165, 0
  %167 = icmp ne i64 %164, 0
  %168 = and i1 %167, %166
  %169 = sext i1 %168 to i64
  %170 = add nsw i64 %163, %169
  %171 = freeze i64 %170
  %172 = icmp slt i64 %171, 0
  %173 = select i1 %172, i64 %1, i64 0
  %174 = getelementptr i64, ptr %0, i64 %171
  %175 = getelementptr i64, ptr %174, i64 %173
  %176 = icmp sgt i64 %165, -1
  %177 = icmp eq i64 %164, 0
  %178 = or i1 %177, %176
  %179 = zext i1 %178 to i64
  %180 = add nsw i64 %163, %179
  %181 = freeze i64 %180
  %182 = icmp slt i64 %181, 0
  %183 = select i1 %182, i64 %1, i64 0
  br label %184
184:
  %185 = phi i64 [ %181, %162 ], [ 1, %90 ]
  %186 = phi ptr [ %175, %162 ], [ %0, %90 ]
  %187 = phi i64 [ %183, %162 ], [ 0, %90 ]
  %188 = load i64, ptr %186, align 8
  %189 = getelementptr i64, ptr %0, i64 %185
  %190 = getelementptr i64, ptr %189, i64 %187
  %191 = load i64, ptr %190, align 8
  %192 = sub i64 %191, %188
  %193 = icmp slt i64 %192, 1
  br i1 %193, label %108, label %194
194:
  %195 = add i32 %73, 1
  br label %196
196:
  %197 = phi i64 [ %67, %194 ], [ %106, %105 ]
  %198 = phi i64 [ %192, %194 ], [ %200, %105 ]
  %199 = phi i64 [ %188, %194 ], [ %201, %105 ]
  %200 = add nsw i64 %198, -1
  %201 = add i64 %199, 1
  br i1 %24, label %202, label %232
202:
  %203 = phi i64 [ %239, %232 ], [ 0, %196 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %204 = icmp slt i64 %199, 0
  %205 = select i1 %204, i64 %3, i64 0
  %206 = getelementptr i32, ptr %2, i64 %199
  %207 = getelementptr i32, ptr %206, i64 %205
  %208 = load i32, ptr %207, align 4
  %209 = sext i32 %208 to i64
  %210 = icmp slt i32 %208, 0
  %211 = select i1 %26, i1 true, i1 %210
  br i1 %211, label %212, label %213
212:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %240
213:
  %214 = mul nsw i64 %8, %209
  %215 = select i1 %204, i64 %5, i64 0
  %216 = getelementptr i32, ptr %4, i64 %199
  %217 = getelementptr i32, ptr %216, i64 %215
  %218 = load i32, ptr %217, align 4
  tail call fastcc void @1(ptr null)
  %219 = sext i32 %218 to i64
  %220 = icmp slt i32 %218, 0
  %221 = select i1 %220, i64 %7, i64 0
  %222 = add i64 %221, %219
  %223 = icmp slt i64 %203, 0
  %224 = select i1 %223, i64 %8, i64 0
  %225 = mul i64 %222, %8
  %226 = getelementptr i32, ptr %6, i64 %225
  %227 = getelementptr i32, ptr %226, i64 %203
  %228 = getelementptr i32, ptr %227, i64 %224
  %229 = load i32, ptr %228, align 4
  tail call fastcc void @1(ptr null)
  %230 = sext i32 %229 to i64
  %231 = add nsw i64 %214, %230
  br label %240
232:
  %233 = srem i64 %74, %8
  %234 = xor i64 %233, %8
  %235 = icmp slt i64 %234, 0
  %236 = icmp ne i64 %233, 0
  %237 = and i1 %236, %235
  %238 = select i1 %237, i64 %8, i64 0
  %239 = add i64 %238, %233
  br label %202
240:
  %241 = phi i64 [ %209, %212 ], [ %231, %213 ]
  %242 = icmp sgt i64 %241, -1
  br i1 %242, label %92, label %105
243:
  %244 = phi i64 [ %20, %83 ], [ 0, %27 ], [ %114, %111 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %244
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
